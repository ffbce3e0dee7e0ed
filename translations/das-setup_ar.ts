<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ar" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 بلا «home» يُكتب فيه؛ حدّد لها مجلدًا، أو أنشئ رزمًا</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>لا عقد في الخطة</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>لا توجد عقدة باسم «%1» في الخطة</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1: أُلغيت عملية تطبيق لم تكتمل</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>لم يُكتب شيء؛ أوقف الخادم، أو أضف --yes</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>النسخة الاحتياطية: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>كل العقد على هذا الحاسوب محدّثة</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>الأخطاء: %1، التحذيرات: %2، التلميحات: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: «%1» غير مدعوم؛ يعرض `das-setup products` المنتجات المدعومة</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: لم تُحدَّد حزمة أصلية؛ حدّد ملف zip الخاص بها أو مجلدها بعد فك الضغط</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1: لم يُكتب شيء في %2</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: لا يوجد اختبار باسم %1؛ استخدم %2</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  لا ملفات</numerusform>
            <numerusform>%1  %2  ملف واحد</numerusform>
            <numerusform>%1  %2  ملفان</numerusform>
            <numerusform>%1  %2  %n ملفات</numerusform>
            <numerusform>%1  %2  %n ملفًا</numerusform>
            <numerusform>%1  %2  %n ملف</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>عُدّل بعد كتابته</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>لم يتغير شيء؛ يعيد --force الملفات الأقدم ويحفظ الملفات المعدّلة في النسخة الاحتياطية</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>لا شيء لاستعادته</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: «%1» غير مدعوم؛ يعرض `das-setup products` المنتجات المدعومة</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: «%1» غير معروف؛ استخدم fully-distributed أو minimum-ha أو custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: لا يتوفر %1 بالنمط %2؛ استخدم %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: الحزمة التجريبية هي %1؛ لا تستخدم --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>يمكن لآخرين قراءة هذا الملف أو تغييره؛ نفّذ عليه chmod 600</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>يجب أن يكون كائنًا {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: يجب أن تكون القيمة نصًا بين علامتي اقتباس</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: مكرر</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>في انتظار حلقة مفاتيح سطح المكتب؛ قد تطلب فتح قفلها.</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>مطلوب: %1؛ قدّمه عبر --secrets FILE أو في %2 أو في الطرفية عند السؤال</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: «%1» ليس بالصيغة NODE=FILE مع عقدة من الخطة</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: لا يذكر «%1» أي ملف</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>يُعِدّ عنقودًا من WSO2 DAS أو EI Analytics.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>الخطة المطلوب فتحها.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>حفظ صورة لكل صفحة ثم الخروج.</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1: لا يوجد مجلد كهذا؛ فك ضغط الحزمة هناك أولًا</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>تغيّر بعد حساب التغييرات؛ راجعها مرة أخرى</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>سيكتب كل من %1 و%2 هنا؛ حدّد لكل منهما مجلد تثبيت خاصًا به</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>أُوقفت العملية؛ لم يُكتب شيء</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>ليس قائمة من قوائم das-setup</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>لا يمكن كتابة اسم ملف يحتوي على فاصل أسطر؛ أعد تسميته</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>تتعذر إزالته</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>لا يتبع %1 الصيغة FILE//XPATH,false؛ صحّح السطر أو احذفه</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>يشير %1 إلى %2، وهو غير موجود في الحزمة؛ سيتوقف ciphertool.sh في منتصف العمل. صحّح السطر أو احذفه</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>يتعذر فحص مسار %1؛ اكتب مسارًا ينزل إلى العنصر خطوة بخطوة</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>لا يطابق مسار %1 شيئًا في %2؛ سيتوقف ciphertool.sh في منتصف العمل. صحّح السطر أو احذفه</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>لا سطر لـ %1 في cipher-text.properties: سيصبح الاسم المستعار نفسه كلمة المرور. أضف سطرًا، أو احذف الاسم المستعار</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>لا سطر لـ %1 في cipher-tool.properties، وسيتوقف ciphertool.sh عنده. أضف سطرًا، أو احذف كلمة المرور</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>يحتوي على أكثر من %1 اسم مستعار، ويتعذر فحصها</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 غير موجود في الحزمة؛ يؤدي سطر التشغيل دوره</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 غير موجود في الحزمة؛ اضبط فيه على العقدة: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>يحتوي %1 على كلمات مرور مشفّرة من قبل (عددها %2)، وقد تُركت كما هي. كلمة المرور التي تغيّرت تُعطى لـ ciphertool.sh -Dchange</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>يحتوي %1 على ${، وسيستبدله المنتج؛ اختر كلمة مرور لا تحتويه</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>يحتوي %1 على فاصل أسطر أو محرف آخر لا تستطيع الملفات حمله؛ اختر كلمة مرور بدونه</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>كلمة المرور الخاصة بـ %1 فارغة، ولا يستطيع Secure Vault حفظها؛ اختر كلمة مرور، أو استغنِ عن Secure Vault</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>كلمة المرور الخاصة بـ %1 تحتوي على ]، وسيقطعها ciphertool.sh عنده؛ اختر كلمة بدونه، أو استغنِ عن Secure Vault</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>حجمه أكبر من %1 ميغابايت؛ لا يبلغ أي ملف إعداد هذا الحجم</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>يحتوي على بايت NUL؛ ليس ملفًا نصيًا</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>المفتاح %1 مكرر في الأسطر %2؛ أبقِ واحدًا منها</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>لا يحتوي ملف الخصائص إلا على مفاتيح وقيم</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>لم يُذكر مفتاح</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>المفتاح %1 غير موجود</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 مكرر في الأسطر %2؛ أبقِ واحدًا منها</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 ليس اسم متغير</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>لا يحتوي على أمر java يشغّل %1</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 ليس خيار Java مثل -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>لا يحتوي على سطر يبدأ بـ %1=</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>لا يحتوي سكربت الصدفة إلا على متغيرات وخيارات Java</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>علامات الاقتباس حول %1 لا تبيّن حدود قيمته</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>القيمة الجديدة لـ %1 تحتوي على نهاية سطر</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>الترميز %1 غير مدعوم؛ احفظ الملف بترميز UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>البايتات ليست بترميز %1؛ صحّح الملف أو الترميز المعلن فيه</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>يتداخل تعديلان، أو يقع أحدهما خارج النص</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>يفتقر الترميز %1 إلى محرف مطلوب كتابته</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>يحتوي على نوع مستند ذي مجموعة داخلية لا يمكن تعديلها بأمان؛ احذفها</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>يحتوي على وسم فيه أكثر من %1 سمة</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>يطابق %1 عدة مواضع (%2) في الأسطر %3؛ اجعلها موضعًا واحدًا</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>لا شيء يطابق %1؛ الموجود هو %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>لا شيء يطابق %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 ليس شقيقًا لـ %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>النص المطلوب كتابته لا يطابق %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>يجب أن يشير المسار %1 إلى عنصر</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>لا يحتوي ملف XML على خيارات Java</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>تحتوي القيمة الجديدة على محرف لا يستطيع XML حمله</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>يحتوي XML المطلوب إدراجه على محارف لا يدعمها ترميز الملف، في اسم أو تعليق أو قسم CDATA</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>يحتوي العنصر %1 على نص، فلا يمكن وضع عنصر فيه</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>يحتوي XML المطلوب إدراجه على بايت NUL</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>XML المطلوب إدراجه %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>ليس XML سليم البنية: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>ليس XML سليم البنية: لا تبدأ &amp; كيانًا معروفًا؛ تُكتب في النص &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>يحتوي على أكثر من %1 مستوى من العناصر</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>يحتوي على سمات غير مكتوبة في الوسم</translation>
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
        <translation>المسار %1 خاطئ: المتوقع %2 في العمود %3</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>يحتوي العنصر %1 على عناصر، فلا يمكن وضع نص فيه</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault: مع Secure Vault يطلب ciphertool.sh كلمة مرور مخزن المفاتيح على كل مضيف، وكذلك كل بدء تشغيل، ولا تستطيع أدلة Ansible (playbooks) الإجابة؛ صدّر الرزم واتبع دليل التشغيل، أو أوقف Secure Vault</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>لا يصلح معرّف العقدة «%1» اسمًا لملف؛ استخدم الحروف اللاتينية والأرقام و-</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>عقدتان باسم «%1»؛ أعطِ كلًا منهما معرّفًا خاصًا</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>المساحة الحرة هنا %1، لكن الحزم الكاملة لكل العقد (%2) تحتاج إلى %3؛ وفّر مساحة، أو اختر مجلدًا آخر</translation>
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
        <translation>يشغل الموضع وليس مجلدًا؛ احذفه، أو اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>يشغل الموضع وليس ملفًا؛ احذفه، أو اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>تتعذر كتابته: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>تغيّر بعد قراءته؛ ابدأ من جديد</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>هو مجلد؛ تُنشأ الحزم الكاملة من ملف zip: حدّد ملف zip الخاص بالحزمة كما نُزّل في «source»، أو اكتب رزمًا بالملفات المتغيرة</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>يتعذر وضعه في ملف zip: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>تتعذر قراءته</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>تتعذر كتابته</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>خيارات عنوان URL</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>صنف برنامج التشغيل</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>استخدام Secure Vault</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 في %2</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>على %1</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>على عقد أخرى (%1)</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: قيمة %2 هي «%3»، لكنها «%4» %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>اكتب «%1» هناك، أو اكتب القيمة الحالية هنا على كل العقد الأخرى</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>«%1» ليست قيمة يمكن أن تحملها الخطة</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>ولن يقبلها المنتج أيضًا، أو أنه يملؤها عند بدء تشغيله.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>صحّحها هناك، أو أدخلها في الخطة</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>لا تذكر %1 العقدة %2 (%3) بين الأعضاء</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>لا تجد تلك العقدة إلا عبر غيرها.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>لا تذكر أي عقدة أخرى إطلاقًا.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>أضف العضو</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>تذكر %1 العضو %2، وهو ليس من مجلدات التثبيت</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>لم يُعطَ مجلد تثبيته، أو أن العنوان خاطئ.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>استورد مجلد تثبيته أيضًا، أو احذف العضو</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>تذكر %1 نفسها (%2) بين الأعضاء</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>لا توجد عقدة أخرى عند هذا العنوان.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>اذكر العقد الأخرى بدلًا منها</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>تودع %1، وتودع %2 أيضًا</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>إذا أودعت عقدتان طمست كل منهما عمل الأخرى.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>اضبط AutoCommit على false على كل العقد إلا واحدة</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: القاعدة %2 من نوع H2، أي ملف على تلك العقدة وحدها</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>لا ترى أي عقدة أخرى ما فيها.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: ما زال عنوان URL في %2 يحتوي على نص نائب من الدليل</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: عنوان URL في %2 ليس بالصيغة jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>لا تعرف الخطة إلا خادم MySQL واحدًا.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>اكتب القيمة الفعلية بدلًا منه</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>صحّحه، أو أدخل قاعدة البيانات في الخطة</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: عنوان URL أو المستخدم في %2 محفوظ في Secure Vault</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>لا يوجد في الملف إلا اسمه المستعار.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>أدخله في الخطة</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: يحتوي عنوان URL في %2 على كلمة مرور</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>تستبعدها الخطة.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>أخرجها من عنوان URL؛ فلها موضعها الخاص</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1 (%2): مصدر البيانات المستخدم «%3» غير موجود</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>قد يكون داخل تعليق، أو باسم آخر.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>اذكر مصدر بيانات موجودًا</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1 (%2): لم يُذكر مصدر بيانات</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>العنصر غير موجود، أو كُتب بطريقة أخرى.</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>اذكر مصدر بيانات؛ يبيّن `das-setup diff` الموضع</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 (%2): الحفظ في قاعدة بيانات العقدة نفسها</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>«%1» هو ما يستخدمه سجل Registry الخاص بهذه العقدة.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>اذكر مصدر البيانات الذي تشترك فيه كل العقد</translation>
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
        <translation>اذكره في analytics-config.xml، أو احذفه</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>تشغّل %1 وضع HA، لكنها ليست مستقبِلًا</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>قد تأخذ الدور النشط من أحد المستقبِلات.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>أوقف وضع HA هناك</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>تشغّل %1 وضع HA، كما يشغّله مستقبِلان آخران</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>تنشر كل حدث مرة إضافية.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 مستقبِل بلا وضع HA</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>لم يُفعَّل أي وضع. لذا ينشر كل مستقبِل كل الأحداث.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>الوضع «%1» هو أول وضع مفعّل، ولا يُعتد إلا بالأول. لذا ينشر كل مستقبِل كل الأحداث.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>فعّل الوضع HA، ولا تفعّل أي وضع قبله</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>لا يوجد %2 في %1</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>يوجد في كل حزمة من %1.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>خذه من الحزمة</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 مكرر هناك</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>يقرأ المنتج ما في السطر %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>احذف الآخر</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>تعرّف %1 مصدر البيانات %2 مرتين</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>الأول في %1، السطر %2. ولن يحمّل الخادم بعده أي مصدر بيانات آخر.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>احذف أحدهما</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: لا فاصل بين %2 وقيمته</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>يُعدّ السطر كله اسمًا لا يطلبه شيء.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>ضع مسافة بعد %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>ما تفعله %1 محدد في سطر تشغيلها، وهو ليس في مجلد التثبيت؛ اعتُبرت %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>العقدة التي تُشغَّل بلا خيار تفعل كل شيء.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>صحّح الأدوار في الخطة</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 هو %2 كما فُك ضغطه</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>لم يُعَدّ فيه شيء يخص العنقود.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>قم بإعداده، أو استبعده</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>سجل Registry الخاص بها</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>مخزن المستخدمين</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>سجل Registry الموصول</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>المقاييس</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>البيانات المعالجة</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>ليس مجلدًا؛ حدّد مجلد تثبيت عقدة</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>هو %1، لكن مجلدات التثبيت قبله هي %2؛ للعنقود منتج واحد</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>مذكور مرتين</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1: المسار %2 غير موصول</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>تحتفظ بذلك الجزء من سجل Registry لنفسها.</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>أضف الوصل؛ يبيّنه `das-setup diff`</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: لا يؤدي وصل %2 إلى أي قاعدة بيانات</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>أعطِ الاثنين الاسم نفسه. ما كتبته العقدة في سجل Registry الخاص بها في الأثناء يبقى هناك</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>لا يوجد remoteInstance له dbConfig بالمعرّف «%1».</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>لا يوجد dbConfig له dataSource بالاسم «%1».</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: قيمة cacheId ليست مستخدم %2 وعنوان URL الخاص به</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>لا أثر له بجانب dbConfig.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>لا يوجد فيه bin/version.txt: اختر ملف zip الخاص بالحزمة، أو المجلد الذي يقع فيه bin</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 هو خليفة Data Analytics Server ويُعَدّ بملفات أخرى</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>إصدار %1 غير معروف</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 غير مدعوم</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%1 بلا %2: لا تحتوي هذه الحزمة على خادم التحليلات</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>هذا مجلد التحليلات في %1: اختر مجلد الحزمة نفسه، وهو فيه %2</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%1 بلا %2: تحتوي هذه الحزمة على المُدمِج، لا على خادم التحليلات</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>غير موجود: اختر المجلد الذي يقع فيه bin</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. المدعوم: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>ليس مسارًا تحت الحزمة</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>يُوصَل إليه عبر رابط رمزي يخرج من الحزمة؛ ضع الملف نفسه هناك</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>ليس ملفًا؛ في حزمة المنتج ملف هنا</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>حجمه %1 بايت؛ لا يزيد أي ملف إعداد عن %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>الحزمة التجريبية</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>لم تُحدَّد حزمة أصلية: اختر ملف zip الخاص بها أو مجلدها بعد فك الضغط</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>غير موجود: اختر ملف zip الخاص بحزمة المنتج أو مجلدها بعد فك الضغط</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>هو أنبوب أو جهاز: اختر ملف zip الخاص بحزمة المنتج أو مجلدها بعد فك الضغط</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>تتعذر قراءته: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>تالف؛ نزّل الحزمة من جديد</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>المدخل «%1» ملف ومجلد في آن واحد؛ نزّل الحزمة من جديد</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>المدخل «%1» يخرج من مجلد zip نفسه؛ نزّل الحزمة من جديد</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>المدخل «%1» مكرر؛ نزّل الحزمة من جديد</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>يتعذر فتحه كملف zip: %1؛ اختر ملف zip الخاص بالحزمة أو مجلدها بعد فك الضغط</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>مشفّر؛ استخدم الحزمة كما نُزّلت</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>تتعذر قراءته: %1؛ نزّل الحزمة من جديد</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>العدد كبير جدًا</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>التداخل أعمق من اللازم</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>حجمه أكبر من %1 ميغابايت؛ لا تبلغ أي خطة هذا الحجم</translation>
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
        <translation>خارج المدى المسموح</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>يجب أن يكون true أو false</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>«%1» غير معروف؛ استخدم %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>يجب أن يكون قائمة [...]</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>غير موجود</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>مكرر</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>لا تحتوي الخطة على كلمة مرور أبدًا؛ استخدم --secrets FILE أو متغيرات البيئة</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>لا يُقبل عنقود يزيد على %1 عقدة</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>ساعة %1 وساعة هذا الجهاز متفقتان</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>ساعة %1 متقدمة بمقدار %2 على ساعة هذا الجهاز</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>ساعة %1 متأخرة بمقدار %2 عن ساعة هذا الجهاز</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>اجعل خادم وقت واحدًا يضبط ساعات كل الأجهزة</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>اضبط الساعات قبل أول بدء تشغيل: يرفض HBase خوادم المناطق وتقع الأحداث في وقت خاطئ. اجعل خادم وقت واحدًا يضبط ساعات كل الأجهزة</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>ليس إطارًا من RPC الخاص بـ Hadoop</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>ليس ردًا من RPC الخاص بـ Hadoop</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>رد مقطوع من RPC الخاص بـ Hadoop</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 و%2 أخرى</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase أقدم من 0.96: لا يستطيع DAS قراءة عقد znode الخاصة به</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>يحتاج DAS إلى HBase 1.1.2 أو أحدث</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase قديم جدًا</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase مسجّل في ZooKeeper عند %1</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>لا يفصح HBase عن إصداره</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 هو %2 هنا، و%3 في الخطة</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>يوجّه HBase عملاءه إلى أسماء لا تتحول هنا إلى عناوين: %1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>الأسماء لا تتحول إلى عناوين</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>ليس في HBase master نشط</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>استخدم %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>الـ master النشط هو %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>ليس في HBase أي خادم مناطق</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>لم يبق وقت</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>لا يذكر ZooKeeper أين يعمل HBase</translation>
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
        <translation>Master</translation>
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
        <translation>لا يوجد %1 في ZooKeeper: لم يبدأ HBase معه قط</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>شغّل HBase مع هذا النصاب، أو حدّد النصاب الذي يستخدمه</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>في ZooKeeper يوجد %1، لا %2 الذي يبحث DAS فيه عن HBase</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>تتعذر قراءة %1 في ZooKeeper: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>لا يمنح أي عضو في النصاب جلسة: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>NameNode لا يجيب</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 ليس NameNode: يتحدث HTTP</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>أدخل منفذ fs.defaultFS، وهو عادة 8020 أو 9000، لا منفذ صفحات الويب</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>يشترط %1 استخدام Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>يسجّل DAS الدخول إلى HDFS بدونه: استخدم عنقودًا قيمة hadoop.security.authentication فيه simple</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 خادم من خوادم Hadoop، لكنه ليس NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>أدخل المضيف والمنفذ من fs.defaultFS في core-site.xml</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 ما زال يبدأ التشغيل</translation>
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
        <translation>NameNode؛ لا يفصح عن إصداره إلا للمستخدم المتميز</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>NameNode من Hadoop %1</translation>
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
        <translation>هو NameNode في الحالة %1: لا يقدّم ملفات</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>اذكر NameNode النشط في الخطة</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>لا يستطيع الإجابة إلا NameNode النشط</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>لا يفصح NameNode: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>NameNode في الوضع الآمن: لا أحد يستطيع الكتابة الآن</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>الوضع الآمن متوقف</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>لا تشغّل أي عقدة قبل خروجه من الوضع الآمن: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>الكتل المفقودة: %1، التالفة: %2</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>شغّل عقد DataNode المتوقفة، ثم نفّذ hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>المساحة الحرة %1 فقط من %2</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>أضف مساحة إلى عقد DataNode</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>لم تنضم أي DataNode: لا توجد مساحة</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>شغّل عقد DataNode، وراجع سجلاتها</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>المساحة الحرة %1 من %2</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>يجيب NameNode بخطأ: %1</translation>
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
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>تحقق من المنفذ: هو منفذ fs.defaultFS في core-site.xml الخاص بـ NameNode، وهو عادة 8020 أو 9000، لا منفذ صفحات الويب</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 ليس NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>يتحدث HBase</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>يتحدث %1 الإصدار %2 من IPC الخاص بـ Hadoop: هو أقدم من Hadoop 2.1</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>تحقق من المنفذ: يتصل عملاء ZooKeeper بمنفذ clientPort، وهو عادة 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 خادم ZooKeeper لا يخدم أحدًا: لا نصاب له، أو ما زال يبدأ التشغيل</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>شغّل الأعضاء الآخرين، وافحص أسطر server في ملف zoo.cfg الخاص به</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>ليس ردًا من ZooKeeper</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>لا يجيب على srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 لا يتحدث ZooKeeper: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>هو العضو الوحيد في النصاب</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>يبقى النصاب قائمًا ما دام %1 من %2 من أعضائه يعمل</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>خادم ZooKeeper</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>الخادم لا يجيب</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>راجع سجل ذلك العضو</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>لا توجد جلسة</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>يمنح جلسة: النصاب قائم</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>يمنح جلسة</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>لا يجيب على الأمر srvr</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>يعمل وحده ولا يعرف شيئًا عن الأعضاء الآخرين (%1)</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>أضف إلى zoo.cfg لدى كل عضو سطر server لكل الأعضاء، أو اذكر هذا العضو وحده في الخطة</translation>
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
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>لم يجب ZooKeeper عن %1 خلال %2</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>لا يسمح لنا ZooKeeper بقراءة %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>لا يستطيع ZooKeeper تقديم %1: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 ليس عنوانًا لـ ZooKeeper</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>لم يمنح %1 جلسة خلال %2</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>لم يجب محوّل الأسماء عن %1 خلال %2</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>لا يتحول %1 إلى عنوان على هذا الجهاز</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>أُوقف الاختبار</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>كل منافذ %2 حرة (%1)</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 تعمل بالفعل (العملية %2): المنافذ المشغولة %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>أوقفها قبل استبدال ملفاتها</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>شيء ما على هذا الجهاز يشغل منافذ %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>اعرف من يشغلها بالأمر «ss -ltnp»؛ أوقفه، أو أعطِ %1 منفذًا آخر أو إزاحة منافذ أخرى</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>المنافذ الحرة</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>المضيفون</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>أُنشئ قبل ذلك: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>تشترط خيارات عنوان URL التشفير، والخادم لا يوفره</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>لا تذكر الخطة صنف برنامج التشغيل</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>استخدم com.mysql.jdbc.Driver، أو %1 ابتداءً من Connector/J 8</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>لا يوجد الصنف %2 في %1</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 أقدم مما يتطلبه %2</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 يعمل مع %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>لا يسمح %2 بدخول %1: المستخدم أو كلمة المرور خطأ</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>تحقق منهما، ومن السماح لهذا الحساب بالاتصال من هذا الجهاز. يقول الخادم: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>لا يسجّل %1 الدخول إلى %2 بكلمة مرور</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>يستخدم الحساب تسجيل الدخول الخاص بجهازه. أنشئ مستخدمًا بكلمة مرور للعنقود</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>لا يسمح %2 بدخول أحد من هذا الجهاز</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>أنشئ الحساب لعناوين كل العقد، ولهذا الجهاز لاختباره: CREATE USER &apos;name&apos;@&apos;address&apos;. يقول الخادم: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>يحظر %2 هذا الجهاز بعد كثرة الاتصالات المقطوعة</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>نفّذ FLUSH HOSTS على الخادم، وارفع max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>لا يقبل %2 مزيدًا من الاتصالات</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>ارفع max_connections أو حد المستخدم. يقول الخادم: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>لا يحق لـ %1 ذلك على %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>اطلب من مسؤول منح الصلاحية: GRANT ALL PRIVILEGES ON database.* TO المستخدم</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>كلمة مرور %1 بالصيغة القديمة التي لم يعد يقبلها شيء</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>عيّن كلمة المرور من جديد مع old_passwords=0</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>انتهت صلاحية كلمة مرور %1</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>عيّن كلمة جديدة بالأمر ALTER USER، بلا انتهاء صلاحية</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>الحساب %1 مقفل</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>افتح قفله بالأمر ALTER USER ... ACCOUNT UNLOCK. يقول الخادم: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>لا يقبل %2 إلا الاتصالات المشفّرة</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>احذف useSSL=false من خيارات عنوان URL</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>يسجّل %1 الدخول بطريقة غير متاحة هنا: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>يطلب %2 من %1 تسجيل الدخول بطريقة قد تكشف كلمة المرور، أو غير معروفة هنا</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>أعطِ الحساب mysql_native_password أو caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>انقطع تسجيل دخول %1: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>مع caching_sha2_password يحتاج الخادم إلى TLS أو إلى مفتاح RSA الخاص به؛ وعندها يحتاج Connector/J إلى allowPublicKeyRetrieval=true في خيارات عنوان URL. أو أعطِ الحساب mysql_native_password</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>تعذر إنشاء اتصال مشفّر مع %2: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>تحقق من شهادة الخادم ومن tls_version، أو اضبط useSSL=false في خيارات عنوان URL</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 ليس الآن جزءًا من عنقود Galera الخاص به: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>دعه ينضم من جديد، أو اذكر عقدة أخرى من ذلك العنقود</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 قيد الإيقاف</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>شغّله، ثم أعد الاختبار</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>لا يقبل %2 التغييرات: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>اذكر الخادم الأساسي لا نسخة متماثلة، أو أوقف read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>لا يقبل %2 الاسم: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>اختر حروفًا لاتينية وأرقامًا وشرطات سفلية، 64 على الأكثر</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>يخالف %2 بروتوكول MySQL: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>تحقق من المنفذ، ومما يقع بين هذا الجهاز والخادم</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>أغلق %2 الاتصال</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>راجع سجل أخطاء الخادم. يقول هنا: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>لا يسمح %2 بدخول %1 بلا كلمة مرور</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>أدخل كلمة المرور</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>يقول %2: %3</translation>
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
        <translation>الصلاحيات</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>مجموعات المحارف</translation>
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
        <translation>%1 يجيب: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>شغّل TLS على الخادم، أو اضبط useSSL=false في خيارات عنوان URL</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>تطلب خيارات عنوان URL التشفير، والخادم لا يوفره: تنتقل البيانات مكشوفة</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>لا يوفر الخادم التشفير، ولم يُطلب منه</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>لم يصل الاتصال إلى هذه المرحلة</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>يوفر الخادم التشفير؛ لكن خيارات عنوان URL توقفه</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>مشفّر بواسطة %1؛ ويتحقق برنامج التشغيل من الشهادة أيضًا، ولا يتحقق منها هذا الاختبار</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>استوردها إلى مخزن الثقة في Java على كل عقدة، أو أضف verifyServerCertificate=false إلى خيارات عنوان URL</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>مشفّر بواسطة %1؛ ولا يُتحقق من الشهادة</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>لا يُسمح لـ %1 بتسجيل الدخول إلا عبر اتصال مشفّر</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>يحتاج إلى تسجيل الدخول</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>يحتاج إلى التشفير</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>يحتاج إلى قواعد البيانات</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>يحتاج إلى الخادم</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 و%2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>في الخادم %1، وهو يميّز حالة الأحرف. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 قاعدة بيانات واحدة على هذا الخادم</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>لا يميّز حالة الأحرف (قيمة lower_case_table_names هي %1). أعطها أسماء تختلف بغير ذلك</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>قواعد بيانات غائبة أو مخفية عن %3 (%1 من %2)، ولا يحق له إنشاؤها: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>اطلب من مسؤول تنفيذ SQL الذي يعرضه das-setup databases، ثم: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>قواعد بيانات غائبة (%1 من %2): %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>يستطيع %1 إنشاءها: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>يستطيع %1 إنشاء الجداول واستخدامها في كل قاعدة بيانات</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>تنقص %1 صلاحيات على %3: %2</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>لكل منها: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>العقد: %1، ولكل منها %2 من مجمعات الاتصالات بسعة %3. </translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>اضبط max_connections على %1 في my.cnf</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>ارفع MAX_USER_CONNECTIONS للحساب إلى %1</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>قبل أن تحتوي على جداول: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>مجموعة محارف %1 هي %2؛ وسكربت هذا الإصدار معدّ لـ latin1</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>استخدم خادمًا له نسخة متماثلة عادية، أو اجعل كل العقد تستخدم عضوًا واحدًا</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>يعطّل الخادم MyISAM، والمخازن تستخدمه</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>الخادم للقراءة فقط</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>ساعة الخادم متقدمة بمقدار %1 على ساعة هذا الجهاز</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>ساعة الخادم متأخرة بمقدار %1 عن ساعة هذا الجهاز</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>في sql_mode القيمة NO_ZERO_DATE: يفشل dbscripts/mysql.sql، ومعه -Dsetup، بالخطأ 1067</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>شغّل %1 يدويًا قبل أول بدء تشغيل وبلا -Dsetup</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>شغّل %1 يدويًا في جلسة مع SET SESSION sql_mode=&apos;&apos; قبل أول بدء تشغيل، أو احذف NO_ZERO_DATE من sql_mode في الخادم</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>مجموعات المحارف مناسبة للسكربتات والفهارس</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>تأتي الجداول من %1، أو من -Dsetup</translation>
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
        <translation>%1 يجيب ببطء شديد: لم ينتهِ خلال %2</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>تحقق من حمل الخادم، أو أعطِ الاختبار وقتًا أطول</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 ث</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>لم يُجرَّب</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>يرفض %1 الاتصال</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>لم يجب %1 خلال %2</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>يتعذر الوصول إلى %1: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>يقبل %1 الاتصال ثم يظل صامتًا مدة %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>يغلق %1 الاتصال قبل أن يتحدث %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>تحقق من المنفذ، ومن أن الخادم يعمل ويستمع على ذلك العنوان</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>تحقق من جدار الحماية، ومن أن الجهاز يعمل، ومن العنوان %1</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>تحقق من المنفذ وحمل الخادم، أو أعطِ الاختبار وقتًا أطول</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>تحقق من المنفذ، ومن سماح الخادم بدخول هذا الجهاز</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>تحقق من المضيف والمنفذ</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>يتحدث %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>قال «%1»</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>أرسل بايتات بروتوكول آخر</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>أصدرتها جهة لا يثق بها هذا الجهاز</translation>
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
        <translation>استخدم http:// لهذا المنفذ، أو المنفذ الذي يتحدث https</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>استخدم http:// لهذا المنفذ، أو منفذ svnserve، وهو عادة 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>استخدم svn:// لهذا المنفذ</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>تحقق من المخطط والمنفذ: يستمع svnserve عادة على 3690، وخوادم الويب على 80 و443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 لا يتحدث %2: %3</translation>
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
        <source>The user can commit. The test committed nothing</source>
        <translation>يحق للمستخدم الإيداع؛ لم يودع الاختبار شيئًا</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>لم يُجرَّب: لم يبق وقت</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>لم يُجرَّب: لم يجب أي خادم Subversion</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 يجيب</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>لم يُجرَّب: لا يُرسل شيء إلى خادم غير موثوق</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>لم يُجرَّب: لم يُسجَّل الدخول</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>لم يُرَ: لا يعرض الخادم شيئًا</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>لم يُجرَّب: تتعذر القراءة</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>لم يُجرَّب: لا يوجد مستودع</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>لا يحق لأحد الإيداع بلا تسجيل دخول</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>لا يحق لأحد القراءة بلا تسجيل دخول</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>أدخل أحد مستخدمي المستودع وكلمة المرور</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>يسجّل %1 الدخول ولا يحق له الإيداع</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>يسجّل %1 الدخول ولا تحق له القراءة</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>امنح %1 صلاحية القراءة والكتابة (rw) على مجلد المستودع</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>لا يوجد مستودع عند %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>تحقق من مسار عنوان URL: يبدأ باسم المستودع</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>خادم ويب، ولا يوجد Subversion عند عنوان URL هذا: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>تحقق من المضيف والمنفذ والمسار</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>يجيب الخادم بخطأ: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>راجع سجل خادم Subversion</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>رُفض وصول %1: المستخدم أو كلمة المرور خطأ</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>تحقق من المستخدم وكلمة المرور؛ حالة الأحرف مهمة في كليهما</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>يحوّل الخادم إلى %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>أدخل عنوان URL ذاك</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>الشهادة موثوقة</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>الشهادة غير موثوقة: %1. صاحبها %2، وجهة إصدارها %3، وهي صالحة من %4 إلى %5، SHA-256 %6، SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>سُجّل الدخول باسم %1</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>لم يطلب الخادم مستخدمًا حتى الآن</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>مستودع عند المراجعة %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>لا يفصح الخادم عن إصداره</translation>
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
        <translation>لا يذكر الخادم وقته</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>لم يُجرَّب: لا يوجد عنوان URL لتجربته</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>لا يعمل svn+ssh: عميل Subversion في الخوادم يتحدث http وhttps وsvn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>وفّر المستودع عبر https وأدخل عنوان URL ذاك</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>تشير file:// إلى مجلد على جهاز واحد: سيكون لكل عقدة مجلدها</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>وفّر المستودع عبر https أو svn وأدخل عنوان URL ذاك</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>عنوان URL للمستودع بلا مخطط</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>لا يعرف Subversion المخطط %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>أدخل عنوان URL يبدأ بـ http:// أو https:// أو svn://</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>هذا ليس عنوان URL</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>أدخل عنوان URL لمستودعك</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>عنوان URL للمستودع لا يذكر مضيفًا</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>هذا عنوان URL من carbon.xml الأصلي، ولا يؤدي إلى شيء</translation>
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
        <translation>احذفه: للمستخدم وكلمة المرور موضعان خاصان</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>عضوية العنقود (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>ليس ملفًا بل مجلد أو أنبوب أو جهاز</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>يتعذر وضعه في مكانه</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>موزّع بالكامل</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>الحد الأدنى من التوافر العالي</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>مخصّص</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>عقدة واحدة</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 من العقد</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>خطأ واحد</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 من الأخطاء</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>تحذير واحد</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 من التحذيرات</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>تلميح واحد</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 من التلميحات</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>مستقبِل</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>مفهرِس</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>محلِّل</translation>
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
        <translation>المفهرِسات</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>المحلِّلات</translation>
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
        <translation>Binary</translation>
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
        <translation>صفحات Spark</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>قاعدة بيانات واحدة</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>%1 من قواعد البيانات</translation>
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
        <source>not tested</source>
        <translation>لم يُختبر</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>استخدم النمط المخصّص</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>«%1» غير مدعوم</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>لا يدعم DAS Setup هذا المنتج.</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>لا يتوفر %1 بالنمط %2</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>تصف أدلته أنماطًا أخرى.</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>استخدم النمط %1</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>حزمة المنتج ناقصة</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>منها تُنشأ الرزم.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>حدّد مجلد الحزمة أو ملف zip الخاص بها</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>لا عقد في العنقود</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>أضف عقده</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 هي العضو المعروف الوحيد</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>ما دامت متوقفة، لا تستطيع أي عقدة الانضمام.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>أضف عقدة ثانية</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>ما دامت كلها متوقفة، لا تستطيع أي عقدة الانضمام.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>اجعل كل عقدة تذكر كل العقد الأخرى</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>تقرأ منفّذات Spark (executors) على %1 ذلك الملف بلا Secure Vault.</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>اسمح لحساب الخادم وحده بقراءة ذلك الملف</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>كل عقدة من العقد (%1) تذكر كل العقد الأخرى</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>كل عقدة جديدة تغيّر ملفًا عليها كلها. يمكن أن تكون المستقبِلات، وهي أول ما يبدأ، الأعضاء المعروفين الوحيدين: عن طريقها تُعرف العقد الأخرى، ما دام مستقبِل واحد يعمل عند بدء تشغيل أي عقدة.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>اذكر المستقبِلات فقط</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>يحتاج العنقود إلى كل دور مرة على الأقل.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>أعطِ إحدى العقد الدور %1</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 بلا دور</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>ستبدأ ولا تفعل شيئًا.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>اختر ما تفعله</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>للعقدة %1 عدة أدوار</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>النمط الموزّع بالكامل يعني دورًا واحدًا لكل عقدة.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>ما دامت متوقفة، لا يؤدي أحد عملها.</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>عقدة مستقبِل واحدة فقط</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>إذا تعطل، تُفقد الأحداث.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>أضف مستقبِلًا ثانيًا</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>عدد المستقبِلات %1؛ ووضع HA لا يعرف إلا اثنين</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>تشغّل %1 و%2 معالج الأحداث في وضع HA. ويبقى على العقد الأخرى في الوضع المنفرد، فتنشر خطط التنفيذ الفورية هناك كل حدث مرة أخرى.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>أبقِ مستقبِلين، أو لا تنشر خطط تنفيذ فورية</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>عدد المفهرِسات %1 وعدد أجزاء الفهرس (shards) %2</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>المفهرِس الذي ليس له جزء لا عمل له. ولا يمكن تغيير عدد الأجزاء بعد أول بدء تشغيل.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>أبقِ %1 من المفهرِسات، أو ارفع shardCount في analytics-config.xml في حزمة المنتج</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>للحد الأدنى من التوافر العالي عقدتان، وعدد عقد هذه الخطة %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>ليس للعقدة %1 الأدوار الأربعة كلها</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>في الحد الأدنى من التوافر العالي تفعل كل عقدة كل شيء.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>أعطها الأدوار الأربعة كلها</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>عقدتان معرضتان لانقسام العنقود (split brain)</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>عندما تنقطع الشبكة بينهما تصبح كلتاهما نشطة وتنشران كل حدث مرتين.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>أعد تشغيل إحداهما بعد انقطاع الشبكة</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>للعقدة %1 منافذ المُدمِج</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>إزاحة الحزمة %1، ليتمكن خادماها من العمل على جهاز واحد.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>استخدم الإزاحة %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>العنقود بلا نطاق</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>تجد العقد بعضها بعضًا باسمه.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>استخدم wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>يحتوي النطاق «%1» على مسافات</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>هو اسم مجموعة ويجب أن يكون واحدًا على كل عقدة، بمسافاته نفسها.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>احذف المسافات</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>قاعدة البيانات «%1» بلا اسم</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>مخزن الأحداث بلا قاعدة بيانات</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>القاعدة الأصلية ملف على كل عقدة لا تراه العقد الأخرى.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>لا يصلح «%1» اسمًا لقاعدة بيانات</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>الحروف اللاتينية والأرقام والشرطة السفلية والشرطة و$، 64 على الأكثر، لا تحتاج إلى علامات اقتباس.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 و%2 قاعدة بيانات واحدة، %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>هذا يعمل، لكن لم يعد ممكنًا نسخها احتياطيًا أو نقلها أو إفراغها كل على حدة.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>أدخل عنوانه أو اسم مضيفه</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>أدخل المضيف فقط</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>«%1» ليس مضيفًا</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>أدخل اسم مضيف أو عنوان IP بلا منفذ.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 جهاز مختلف على كل عقدة</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>أدخل عنوان الخادم كما تراه العقد</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 ليس منفذًا</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>تتراوح المنافذ بين 1 و65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>به يسجّل كل مصدر بيانات الدخول.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>تحتوي خيارات عنوان URL على كلمة مرور</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>ستظهر في الخطة وفي كل فرق وفي سجلات الخوادم.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>احذفها</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>تبدأ خيارات عنوان URL بـ «%1»</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>تُضاف «?» إلى عنوان URL تلقائيًا.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>تحتوي خيارات عنوان URL على «&amp;amp;»</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>تُهرَّب القيم عند كتابتها؛ وستُهرَّب هذه مرتين.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>استخدم &amp; مجردة</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>«%1» ليس خيارًا لعنوان URL</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>الخيارات بالصيغة key=value، وتفصل بينها &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>صحّحه أو احذفه</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 ليس صنفًا من Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>الصنف هو %1، و%2 ابتداءً من Connector/J 8.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>هو %1. ما زال الاسم القديم يعمل ويسجّل تحذيرًا.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>لن يُفتح أي مصدر بيانات.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>«%1» ليس ملف jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>يُنزَّل Connector/J غالبًا كأرشيف يحتوي على ملف jar.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>حدّد ملف jar نفسه</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 بلا معرّف</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>لا يصلح «%1» معرّفًا</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>استخدم 64 حرفًا أو رقمًا أو نقطة أو شرطة سفلية أو واصلة على الأكثر. ابدأ بحرف أو رقم.</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>سمّها %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>عقدتان باسم %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>سيكون لرزمتيهما اسم واحد.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>سمّ الثانية %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 بلا عنوان</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>يعطيه Hazelcast للعقد الأخرى لتصل إلى هذه العقدة.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>أدخل عنوان IPv4 للعقدة</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>عنوان %1 هو عنوان الاسترجاع %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>كل عقدة أخرى تُعطى هذا العنوان تتصل بنفسها.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>أدخل العنوان الذي تصل به العقد الأخرى إليها</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 ليس عنوان عقدة واحدة</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>يُعطى للعقد الأخرى كما هو، ولا يؤدي إلى شيء.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>أدخل عنوان العقدة نفسها</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>«%1» ليس عنوان IP</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 بلا اسم مضيف</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>يتطلب carbon.xml الاسم الذي يصل به المستخدمون والعملاء إلى العقدة.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>استخدم عنوانها</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 بلا اسم مضيف للإدارة</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>هو اسم وحدة تحكم الإدارة الخاصة بها.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>استخدم اسم مضيفها</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>«%1» ليس اسم مضيف</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>يتكوّن اسم المضيف من حروف لاتينية وأرقام وشرطات ونقاط؛ بلا مخطط ولا منفذ ولا شرطة سفلية.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>أدخل اسم مضيف</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>للعقدتين %1 و%2 اسم المضيف %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 بلا مجلد تثبيت</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>أدخل مجلد حزمتها</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>مجلد التثبيت «%1» ليس مسارًا مطلقًا</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>تحتاج السكربتات والرابط الرمزي إلى المسار الكامل.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>للعقدتين %1 و%2 مجلد تثبيت واحد على %3</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>تحتاج كل عقدة إلى حزمة خاصة بها.</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>أعطِ كل عقدة مجلدًا خاصًا بها</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 بلا قاعدة بيانات</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>يحتاج سجل Registry المحلي الخاص بها، WSO2_CARBON_DB، إلى قاعدة مستقلة.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>تشترك %1 و%2 في قاعدة البيانات %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>تستخدم %1 قاعدة البيانات المشتركة %2 قاعدةً خاصة بها</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>سيختلط سجل Registry المحلي الخاص بها بما تشترك فيه كل العقد.</translation>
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
        <translation>لا يمكن استخدام حزمة المنتج</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>حزمة المنتج هي %1، لكن الخطة مخصصة لـ %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>تختلف ملفات كل إصدار عن ملفات غيره.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>خطّط لـ %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>لا يوجد %1 في حزمة المنتج</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>تحتاج العقد إلى تغييره.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>استخدم الحزمة كما نُزّلت</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>يوجد فيه %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>لا يوجد فيه %1.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>مجلد تثبيت %1 ليس حزمة %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>فك ضغط حزمة المنتج هناك</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>استخدم حزمة لم تُشغَّل قط، أو احذف الملف</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>للعقدتين %1 و%2 معرّف عقدة واحد</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1: خادم قيد التشغيل، العملية %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>لا يقرأ الخادم ملفاته إلا عند بدء التشغيل.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>أوقفه قبل أن تتغير ملفاته</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1: سبق التشغيل، إذ يوجد wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>قد توجد فيه بيانات من ذلك التشغيل.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>استخدم حزمة لم تُشغَّل قط</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1: يوجد hazelcast.xml، وهو يتجاوز أعضاء هذه الخطة</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>يقرؤه الخادم بدلًا من إعدادات الشبكة في axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>احذف %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: يُحمَّل %2 أيضًا، وليس XML</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: يُحمَّل %2 أيضًا، ويعرّف %3 مرة أخرى</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>يقرأ الخادم كل ملف *-datasources.xml في ذلك المجلد، وبعد خطأ كهذا لا يحمّل أي مصدر بيانات آخر.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>احذفه، أو أعد تسميته بحيث لا ينتهي بـ -datasources.xml</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>يوجد فيها مجلد das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>سبق إعداد حزمة المنتج: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>ستحصل كل عقدة على هذه الإعدادات ما لم تغيّرها الخطة.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>بدونه يبدأ الخادم، ويسجّل خطأ واحدًا، ولا يزامن شيئًا.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>اختر منفذًا حرًا</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>استخدم المنفذ %1 لـ %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>ضع العقد على أجهزة مختلفة</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>استخدم الإزاحة %1 لـ %2</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>تشترك %1 و%2 في %3:%4</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>سينقل Hazelcast إحداهما إلى المنفذ الحر التالي، حيث لا تبحث عنها العقد الأخرى.</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>إزاحة المنافذ %1 غير صالحة</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>الإزاحة 0 أو أكثر.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>ستنقل منفذًا إلى %1؛ وآخر منفذ هو 65535.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>تفتح %1 المنفذ %2 مرتين</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>خدمتان من خدماتها تطلبان ذلك المنفذ.</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>تفتح %1 و%2 كلتاهما %3</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>يحتاج منفذ العنقود إلى رقم لا تستخدمه أي خدمة أخرى على الجهاز؛ ولا تنقله الإزاحة.</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>تلتقيان على %1، فتفشل الثانية في بدء التشغيل. تحتاج العقد على جهاز واحد إلى إزاحات مختلفة.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>العقدة %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>ينتظر Spark كل رؤسائه، لذا لن يبدأ أبدًا.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>يحتاج Spark إلى رئيس واحد على الأقل</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>لا يوجد رئيس Spark احتياطي</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>توجد محلِّلات تكفي لاثنين.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>«%1» ليس مسارًا مطلقًا</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>يجب أن يكون الرابط في الموضع نفسه على كل محلِّل.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>مجلدات تثبيت المحلِّلات مختلفة</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>يعمل Spark بمسار واحد في كل مكان: رابط رمزي إلى كل مجلد تثبيت.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 مجلد تثبيت</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>لا يمكن وضع رابط في موضع هدفه.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>تشترك %1 و%2 في رابط واحد على %3</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>يشير إلى مجلد تثبيت واحد فقط؛ ومنه تعمل منفّذات العقدتين.</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>ضع المحلِّلات على أجهزة مختلفة</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>نصاب ZooKeeper فارغ</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>عن طريقه يُعثر على HBase؛ وبدونه تسأل كل عقدة نفسها.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>أدخل مضيفي ZooKeeper</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>أدخل أسماء المضيفين فقط</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>النصاب قائمة مضيفين؛ ومنفذهم قيمة مستقلة.</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>يذكر النصاب مضيفًا مرتين</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>اذكره مرة واحدة</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>عدد أعضاء النصاب %1 عدد زوجي</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>لا يتحمل من الأعطال أكثر مما يتحمله نصاب من %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>تحقق من عدم نسيان مضيف</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>استخدم 2181</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>أدخل host:port</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>استخدم %1:60000</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>«%1» ليس بالصيغة host:port</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>أدخل hdfs://host:port الخاص بـ NameNode</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS بلا عنوان</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>يحفظ %1 بيانات الفهرس هناك.</translation>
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
        <translation>«%1» ليس بالصيغة hdfs://host:port</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS غير مستخدم</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>يحفظ %1 بيانات الفهرس على أقراصه.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>استبعده</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>يجب أن تحوّل كل عقدة اسم كل مضيف من مضيفي Hadoop إلى عنوان، عبر DNS أو ملف hosts لديها.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>سيفسد ملف hosts.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>احذف السطر</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>يُعتد بالسطر الأول.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>احذف السطر الثاني</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>«%1» ليس عنوان IPv4</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>يمثّل %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>أدخل عنوان المضيف</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>كل عقدة تبحث عن الاسم ستسأل نفسها.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>أدخل العنوان كما تراه العقد</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>لا شيء يزامن العقد</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>ما تنشره على عقدة لا يصل إلى العقد الأخرى.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>انشر كل تطبيق على كل عقدة، أو استخدم Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>المستودع بلا عنوان URL</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>أدخل عنوان URL لمستودع Subversion</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>يبدأ بـ http:// أو https:// أو svn://.</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>ضع http:// قبله</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>لا يعمل svn+ssh هنا</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>يتحدث عميل Subversion في الخوادم http وhttps وsvn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>عنوان URL للمستودع نص نائب</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>مأخوذ من دليل أو من حزمة المنتج ولا يؤدي إلى شيء.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>للمستخدم وكلمة المرور موضعان خاصان؛ وهنا سيظهران في السجلات والفروق.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>المستودع بلا مستخدم</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>لا توجد عقدة تودع</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>تودع عقدة واحدة بالضبط. والمعتاد أن تكون مستقبِلًا.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>لا توجد عقدة باسم %1</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>لذا لن تودع أي عقدة.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>تودع %1 وليست مستقبِلًا</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>تبدأ المستقبِلات أولًا، فالأفضل أن تكون العقدة المودِعة منها.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>لم يُحدَّد عميل Subversion</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>يحتوي «%1» على ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>يستبدل الخادم ${name} بخاصية نظام.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>أدخل القيمة نفسها</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>يحتوي «%1» على @das-setup:</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>يضع التوزيع عبر Ansible كلمات المرور في ذلك الموضع.</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>أدخل قيمة أخرى</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>تحتوي إحدى القيم على فاصل أسطر أو محرف تحكم أو علامة اتجاه</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>لا يمكن كتابتها في سطر واحد من ملف، أو ستظهر على غير حقيقتها.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>حول «%1» مسافات</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>تعدّها الخوادم جزءًا من القيمة.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>احذفها</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>اقرأ السجل ابتداءً من هذا السطر</translation>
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
        <translation>رئيس Spark</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>مجموعة محارف قاعدة البيانات تستهلك بايتات أكثر مما يسمح به الفهرس</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>احذفها، وأنشئها مع CHARACTER SET latin1، وشغّل سكربت الحزمة من جديد</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>شُغّل سكربت MySQL 5.6 على خادم أحدث</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>احذف قاعدة البيانات، وأنشئها من جديد، وشغّل السكربت كما في دليل التشغيل، بلا -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>ارفع max_connections: تفتح كل عقدة نحو 50 اتصالًا بكل قاعدة بيانات</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>فُهم أحد خيارات عنوان URL لـ JDBC على أنه اسم قاعدة البيانات: علامة «?» ناقصة</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>إحدى قواعد البيانات غير موجودة</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>أنشئها: يعرض das-setup databases أوامر SQL</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>فشلت تعليمة في سكربت قاعدة بيانات</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>اقرأ السبب تحتها؛ السكربت الذي انقطع يحتاج إلى قاعدة بيانات فارغة</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>تعذر إنشاء جداول إحدى قواعد البيانات</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>شغّل سكربت الحزمة يدويًا على قاعدة بيانات فارغة، كما في دليل التشغيل</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>موفّر أحد مصادر البيانات غير مفعّل</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>أخرج سطر الموفّر في analytics-datasources.xml من التعليق</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>ملف مصادر بيانات غير سليم البنية، وغالبًا بسبب &amp; مجردة في عنوان URL؛ لم يُحمَّل أي من مصادر بياناته</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>اكتب &amp;amp; في الملف المذكور في السطر</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>لمصدري بيانات اسم واحد</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>احذف الثاني، وهو غالبًا نسخة من ملف *-datasources.xml بجانب الأصل</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>تعذر تحميل موفّر أحد مصادر البيانات</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>قارن صنف الموفّر في الملف بالملف الأصلي</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>تعذر إعداد مصادر بيانات أحد الملفات</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>اقرأ السبب في نهاية السطر</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>كان HDFS في الوضع الآمن عند بدء تشغيل العقدة</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>انتظر خروج NameNode منه، ثم أعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>تسمّي قاعدة البيانات نفسها باسم لا يعرفه المخزن</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>استخدم MySQL Connector/J: الخاص بـ MariaDB يعطي اسم منتج آخر</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>تعذر الاتصال بقاعدة بيانات أحد المخازن</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>مصدر بيانات HBase غير معرّف كما يتوقعه المخزن</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>قارنه بالخطة: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>يتعذر الوصول إلى HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>مصدر بيانات HDFS غير معرّف كما يتوقعه نظام الملفات</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>يتعذر الوصول إلى HDFS</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>تعذر إنشاء مخزن سجلات</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>قارن analytics-config.xml بالخطة: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>يذكر analytics-config.xml مخزنًا أساسيًا غير موجود</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>يذكر مخزن سجلات مصدر بيانات غير موجود</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>قارن الأسماء في analytics-config.xml وanalytics-datasources.xml</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>المخازن غير جاهزة؛ يبدأ الخادم رغم ذلك بدونها</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>اقرأ السبب في نهاية السطر، ثم أعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>يذكر registry.xml مصدر بيانات غير موجود</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>قارن registry.xml مع master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>لا يوجد مصدر بيانات باسم JNDI الذي يطلبه registry.xml</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>في registry.xml وصل للمثيل نفسه مرتين</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>احذف الثاني</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>وصل من تشغيل سابق، أو مورد، يشغل الموضع في قاعدة بيانات العقدة نفسها</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>احذف ما في ذلك المسار من قاعدة بيانات العقدة نفسها، أو ابدأ بقاعدة فارغة</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>وصل لا يذكر مثيلًا، فهو مهمل</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>قارن registry.xml بالخطة: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>مخزن المستخدمين غير جاهز، وكثير من الأجزاء لا يبدأ بدونه</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>تحقق من قاعدة بيانات المستخدمين وحسابها وجداولها وبرنامج التشغيل</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>تُعطى العقد الأخرى العنوان 127.0.0.1 للوصول إلى هذه العقدة</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>يذكر axis2.xml نظام عضوية غير موجود</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>اضبط membershipScheme على wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>تعذر إعداد التجميع العنقودي</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>اقرأ السبب تحته</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>لم يبق عدد كافٍ من العقد، فأوقفت العقدة نفسها</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>شغّل العقد المفقودة، أو اخفض النصاب الثابت</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>تعذر إكمال بدء التشغيل</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>لم يعمل الخادم</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>يسجّل DAS 3.0.1 هذا عند بدء التشغيل مع -Dsetup؛ ولا ضرر منه</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>لا يلزم شيء</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>أوقف ما يشغله، أو أعطِ العقدة إزاحة منافذ أخرى</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>منفذ JMX مشغول</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>منفذ أحداث Thrift مشغول</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>منفذ الأحداث الثنائية (binary) مشغول</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>منفذ مزامنة الأحداث مشغول، أو عنوانه ليس من عناوين هذه العقدة</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>قارن eventSync في event-processor.xml بعنوان العقدة</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>منفذ إدارة HA مشغول، أو عنوانه ليس من عناوين هذه العقدة</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>قارن management في event-processor.xml بعنوان العقدة</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>أحد المنافذ مشغول</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>لا يفعّل event-processor.xml أي وضع</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>يعطي event-processor.xml العقدة الأخرى عنوانًا لا يؤدي إلى شيء</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>اضبط أسماء المضيف في eventSync وmanagement وpresentation على عنوان العقدة</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>لم تحصل العقدة الخاملة على حالة العقدة النشطة</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>افتح منفذ إدارة HA بين العقدتين، ثم أعد تشغيل العقدة الخاملة</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>لم يجب منفذ مزامنة الأحداث في العقدة الأخرى؛ وهذا متوقع ما دامت متوقفة</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>إذا كانت تعمل، فافتح المنفذ بين العقدتين</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>لا يعرف هذا الإصدار قيمة carbon.spark.master</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>اضبطها على local في DAS 3.0.x، وعلى carbon في الإصدارات الأحدث</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>مطلوب من Spark استخدام التجميع العنقودي، وهو متوقف</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>شغّل التجميع العنقودي في axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>الرابط الرمزي المعطى لـ Spark غير موجود</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>أنشئ الرابط إلى مجلد التثبيت على كل عقدة، في المسار نفسه</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>لا يوجد محلِّل يشغّل رئيس Spark</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>أعد تشغيل المحلِّلات</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>لم يعمل Spark</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>كان على سكربت أن يعمل على عقدة ليست محلِّلًا</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>شغّله على محلِّل؛ وقارن سطر تشغيل هذه العقدة بدليل التشغيل</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>لا يشكّل هذا الإصدار عنقود Spark الخاص به إلا مع «local»</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>اضبط carbon.spark.master على local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>ما زالت «local» تعمل في هذا الإصدار، لكن المقصود «carbon»</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>اضبط carbon.spark.master على carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>أراد سكربت أن يعمل قبل جاهزية عنقود Spark</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>إذا استمر ذلك: شغّل من المحلِّلات بقدر ما في carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>فُقد أحد عمال Spark</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>تحقق من عمل ذلك المحلِّل، ومن ذاكرته</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>تعذر الوصول إلى مفهرِس</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>تحقق من عمل كل المفهرِسات ومن وجودها في العنقود</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>عقدة أخرى تودع أيضًا</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>اضبط AutoCommit على true على عقدة واحدة فقط</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>ضع ملفي jar لـ SVNKit وTrilead في مكانهما، وأعد التشغيل</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>ليس لمزامن النشر عنوان URL صالح</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>قارن DeploymentSynchronizer في carbon.xml بالخطة: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>تعذر إنشاء المجلد في مستودع Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>تعذر جلب عناصر النشر من Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>تعذر إيداع عناصر النشر في Subversion</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>لم يبدأ مزامن النشر</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>فشلت إحدى دورات مزامن النشر</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>ملفات لا يعرفها Subversion تعترض العمل</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>إذا استمر ذلك: انقل deployment/server جانبًا وأعد التشغيل</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>تتعذر قراءة السجل: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>السجل ليس ملفًا: هو أنبوب أو جهاز</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>لا يوجد سجل: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>لا يحتوي السجل على أي سطر من خادم</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>شغّل العقدة، أو حدّد wso2carbon.log الخاص بها عبر --logs %1=FILE</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>أبقِ الملف الأقدم wso2carbon.log.YYYY-MM-DD بجانبه</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>ينتظر بدء التشغيل خوادم (%1) لنوع المهام %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>ينتظر بدء التشغيل %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>ابحث عن أول خطأ فوق هذا السطر</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>لم يكتمل بدء التشغيل</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>أُوقف الخادم</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>التجميع العنقودي متوقف</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>إعداد Hazelcast مأخوذ من %1، لذا لا يسري axis2.xml</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>احذف hazelcast.xml أو -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>نظام العضوية هو %1 وليس wka: لا تُستخدم قائمة الأعضاء</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>نطاق العنقود هو %1 وليس %2: عنقود مستقل</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>يستمع Hazelcast على المنفذ %1، لا على %2 حيث تبحث عنه العقد الأخرى</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>كان المنفذ %1 مشغولًا، أو أن axis2.xml مختلف: حرّر المنفذ، وقارن بواسطة das-setup diff، وأعد التشغيل</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>يخبر Hazelcast العقد الأخرى أن هذه العقدة عند %1، لا عند %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>إذا كانت كلتاهما تعمل، فقد انقطعت الشبكة بينهما: افتح منفذ العنقود في الاتجاهين، ثم أعد تشغيل إحداهما</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>لا يُظهر أي سجل وجودها في عنقود واحد مع %1</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>قارن النطاق والعناوين والأعضاء (das-setup diff)، وافتح منفذ العنقود في الاتجاهين</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 في العنقود، لكنها ليست عقدة من الخطة</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>أضفها إلى الخطة، أو أعطها نطاقًا آخر؛ وقد يكون لعقدة من الخطة عنوان غير المخطط لها</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>هي المنسّق، وكذلك %1: أكثر من عنقود</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>قارن النطاق والأعضاء، وافتح منفذ العنقود في الاتجاهين، ثم أعد تشغيل العنقود الأصغر</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>تذكر %1 قائدًا لمجموعة خدمة البيانات، بخلاف %2: أكثر من عنقود</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>قارن ملفات العقدة بالخطة: das-setup diff</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 غير موجود</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>يعمل Spark على هذه العقدة وحدها</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>محلِّل لم يبدأ Spark عليه</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>قارن سطر تشغيلها بدليل التشغيل، وابحث عن أخطاء في الأعلى</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark غير صالح للاستخدام: لم يشغّل أي محلِّل عميلًا؛ يعمل %1 من %2 من الرؤساء</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>شغّل من المحلِّلات بقدر ما في carbon.spark.master.count، في عنقود واحد</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>يعمل رئيس Spark على عقدة ليست محلِّلًا</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>شغّلها بسطر التشغيل الوارد في دليل التشغيل</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>تفهرس، لكنها ليست مفهرِسًا</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>مفهرِس لا يفهرس</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>تُعالَج الأحداث في الوضع المنفرد: ينشر كل مستقبِل كل نتيجة</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>لم تصبح عضوًا نشطًا ولا خاملًا في معالجة الأحداث في وضع HA</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>قارن event-processor.xml بالخطة (das-setup diff)، وابحث عن أخطاء في الأعلى</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>هي العضو النشط، وكذلك %1: تُنشر النتائج مرتين</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>اجمع العقدتين في عنقود واحد، ثم أعد تشغيل إحداهما</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>لا يُظهر أي سطر جاهزية المخازن</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>ابحث عن أخطاء في الأعلى؛ فشل مخزن لا يوقف بدء التشغيل</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>لا يوجد سجل Registry مشترك موصول</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>تودع عناصر النشر، ولا ينبغي أن يودعها إلا %1</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>عقدة مع AutoCommit</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (صفر مرة)</numerusform>
            <numerusform> (مرة واحدة)</numerusform>
            <numerusform> (مرتين)</numerusform>
            <numerusform> (%n مرات)</numerusform>
            <numerusform> (%n مرة)</numerusform>
            <numerusform> (%n مرة)</numerusform>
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
        <translation>ZooKeeper الخاص بـ HBase</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>كتابة مخزون (inventory) ومتغيرات وأدلة Ansible (playbooks) توزّع الرزم؛ لا يطلب كلمة مرور</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>يذكر README.md في المجلد ما يجب تعبئته وما يجب تشغيله.</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>المجلد الذي يُكتب فيه؛ يُنشأ إذا لم يكن موجودًا</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>الكتابة في مجلدات التثبيت الواردة في الخطة: فيها كلها أو لا شيء</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>يُحفظ ما كان هناك في das-setup-backup داخل كل مجلد تثبيت. تُرفض الخطة التي يجد فيها `das-setup check` خطأ.</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>هذه العقدة فقط</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>الكتابة حتى لو كان خادم يعمل في أحد مجلدات التثبيت</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>كتابة ملف zip لكل عقدة، ومجلد للعنقود كله</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>تحتوي ملفات zip على كلمات مرور، لذا لا يستطيع قراءتها سواك. يشرح das-setup/README.md في كل منها لمسؤول تلك العقدة ما عليه فعله، ويشرح cluster/RUNBOOK.md كيفية بدء تشغيل العنقود.</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>وضع الحزمة الكاملة في كل ملف zip؛ يجب أن يكون «source» في الخطة ملف zip</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>سطر لكل ملاحظة: الخطورة، القاعدة، الموضع في الخطة، الخلل، ما يجب فعله. رمز الخروج 1: يوجد خطأ.</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>غير معروف هنا: %1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>يأخذ %1 قيمة واحدة</translation>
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
        <translation>ملف JSON فيه كلمات المرور؛ لا يجوز أن يقرأه إلا مالكه</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>طباعة أوامر SQL التي تنشئ قواعد البيانات، أو إنشاء الناقص منها</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>رسم العنقود في ملف SVG</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>ملف SVG المطلوب كتابته</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>عرض ما سيتغير بصيغة unified diff</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>لما كتبه apply: الأصلي مقابل المكتوب، والمكتوب مقابل الموجود الآن؛ رمز الخروج 1 إذا عُدّل ملف بعد ذلك</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (الافتراضي: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>طباعة هذه المساعدة</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>الاستخدام: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>مثال:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>الترتيب المعتاد:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>خطة تبدأ منها؛ عدّلها</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>ما فيها من أخطاء</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>هل تستجيب الخدمات</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>كل سطر سيتغير</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>ملف zip لكل عقدة</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>هل تشكّل العقد عنقودًا واحدًا</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>كلمة مرور حساب %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>متغيرات البيئة:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>تؤخذ كلمات المرور من ملف --secrets أو من متغيرات البيئة أو من حلقة مفاتيح سطح المكتب؛ وفي الطرفية تُسأل عنها.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>رموز الخروج:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>اكتملت العملية؛ لم يُعثر على شيء</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>الجواب لا: وُجد خطأ، أو فشل فحص، أو يوجد فرق</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>الاستدعاء أو الخطة فيه خطأ؛ لم يُمسّ شيء</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>فشلت القراءة أو الكتابة؛ ما كان موجودًا ما زال موجودًا</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>يُعِدّ عنقودًا من WSO2 DAS أو EI Analytics من ملف خطة واحد: يفحصه، ويعرض كل سطر سيتغير، ويكتب رزمة لكل عقدة.</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>الخيارات:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>طباعة الإصدار</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>للمزيد: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>الوسائط:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>قراءة مجلدات تثبيت مُعدَّة وتحويلها إلى خطة، مع ذكر مواضع اختلافها</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>توضع في الخطة القيم التي ترد في معظم مجلدات التثبيت. لا تُقرأ أي كلمة مرور. رمز الخروج 1: يوجد خطأ.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>كتابة الخطة في هذا الملف</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>المهلة القصوى لكل هدف بالثواني</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>عرض المنتجات المدعومة</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>سطر لكل منتج: المعرّف الذي تذكره الخطة في «product»، والعنوان.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>التحقق من كل ملفات التعريف: الحقائق معروفة، والمسارات صالحة، والمعرّفات فريدة</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>استعادة الملفات كما كانت قبل آخر نشر</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>رمز الخروج 1: عُدّل ملف بعد ذلك؛ يُطبع الفرق، ولم يتغير شيء.</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>مجلدات التثبيت</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>عرض النسخ الاحتياطية لمجلدات التثبيت فقط</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>استبدال الملفات التي عُدّلت بعد ذلك؛ تُحفظ في النسخة الاحتياطية</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>طباعة خطة كاملة تبدأ منها</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>ثم ضع فيها مضيفيك وعناوينك وأسماءك.</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed أو minimum-ha أو custom؛ الافتراضي أول نمط للمنتج</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>معرّف من المعرّفات التي يعرضها `das-setup products`</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>كتابة الخطة وحزمة تجريبية صغيرة تعمل عليها في هذا المجلد</translation>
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
        <translation>الصفحة المطلوب فتحها: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>لا توجد صفحة باسم %1. الصفحات: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>تعذرت كتابة المخرجات حتى نهايتها</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: حُفظ هنا ما كان موجودًا من قبل</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>حدّد أيها هو: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>المنتج، إن لم يتبيّن من مجلدات التثبيت؛ معرّف من `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>أحد المفاتيح غير معروف؛ استخدم %1 و%2</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>تالف: لا يذكر أيًا من الملفات المحفوظة</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>تتعذر قراءته؛ شغّل هذا بحساب مالكه أو بحساب root</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>يكتب das-setup آخر في مجلد التثبيت هذا، وهو العملية %1 على %2؛ أعد المحاولة بعد انتهائه. إذا لم توجد هذه العملية فاحذف %3</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>تالف؛ لم يُوضع أي ملف في مكانه</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 أو أحدث</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>وضع كل رزمة على عقدتها</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>تشفير كلمات المرور</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>تشغيل المستقبِل</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>تشغيل المستقبِلات</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>تشغيل المحلِّل</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>تشغيل المحلِّلات</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>تشغيل المفهرِس</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>تشغيل المفهرِسات</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>تشغيل لوحة المعلومات</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>تشغيل لوحات المعلومات</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>تشغيل %1</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>تشغيل %1 والعقد المماثلة لها</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>بعد أن يظهر «WSO2 Carbon started in» في سجل كل ما سبق.</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>%1 أولًا: فهي تنشئ المجلد في Subversion.</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>لا تنتظر بين عقدة وأخرى.</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>إنشاء قواعد البيانات</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>إضافة أسماء المضيفين</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>هو %1، لا %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 مبني على Stream Processor: ابتداءً من الإصدار %2 لا تحتوي تحليلاته على أي من ملفات Data Analytics Server</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>«%1» ليس Data Analytics Server ولا منتجًا يحتوي عليه</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>لا تذكر هذه الحزمة إصدارها؛ قد تكون %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>المستخدمون والصلاحيات</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>سجل Registry المشترك</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>المقاييس</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>البيانات المعالجة</translation>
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
        <translation>ليس ردًا من HBase</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 لا يتحدث HBase: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>راجع سجلات HBase</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>يسجّل DAS الدخول إلى HBase بدونه</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 لا يقدّم الخدمة بعد: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>راجع سجله: ينتظر HBase ما دام HDFS في الوضع الآمن</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>أسماء خوادم HBase معروفة: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>شغّله: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>المذكور في الخطة %1. يعثر DAS على HBase master عبر ZooKeeper؛ ولا يذكر ما في الخطة إلا ports.csv ومصدر البيانات</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>راجع سجل HBase master: ينتظر ما دام HDFS في الوضع الآمن</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>شغّلها. إذا كانت تعمل: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase ما زال يبدأ التشغيل: لا خادم يقدّم كتالوجه</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>خادم مناطق واحد يقدّم الخدمة</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>خوادم المناطق التي تقدّم الخدمة: %1</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>يشترط HBase استخدام Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>يسجّل DAS الدخول إلى HBase بدونه: استخدم HBase قيمة hbase.security.authentication فيه simple</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>أضف الخاصية zookeeper.znode.parent إلى مصدر البيانات WSO2_ANALYTICS_RS_DB_HBASE في حزمة المنتج؛ ويبقى HBase كما هو</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>ليس عنوان خادم من خوادم HBase</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>إذا كان HA nameservice فاذكر NameNode النشط بالصيغة host:port؛ يتوقف DAS عند تجاوز الفشل (failover)</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>لا يفصح NameNode عمّن تحق له الكتابة</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>تحق لـ %1 الكتابة في %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>لا تحق الكتابة إلا لـ %1 في %2، حيث يحفظ DAS فهارسه</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>شغّل DAS بحساب %1 على كل عقدة، أو مع HADOOP_USER_NAME=%1</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>بحساب %1، مع وضع الحساب الذي يعمل به DAS على كل عقدة مكان ACCOUNT: hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>لم تُجرَّب: لا تذكرها صفحات الويب الخاصة بـ NameNode</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>تقبل الاتصالات: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>افتح جدار الحماية. إذا انضمت عقدة DataNode بالعنوان 127.0.0.1 فاسمها بجانب هذا العنوان في ملف hosts لديها: صحّح الملف وأعد تشغيلها</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>الكتابة</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>عقد DataNode</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>استخدم MySQL Connector/J 5.1.49، فهو يعمل مع MariaDB أيضًا</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>يتطلب MariaDB Connector/J معاملات URL</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>أضف %1 إلى خيارات عنوان URL، أو استخدم MySQL Connector/J 5.1.49</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>يعمل MariaDB Connector/J</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>استخدم Connector/J %1 أو أحدث</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>أضف useSSL=false إلى خيارات عنوان URL، أو استخدم Connector/J %1 أو أحدث</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>لا يستطيع كل إصدار من Connector/J الاتصال بـ %1</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>لا يوفر %1 أي إصدار TLS تقبله Java منذ 8u291</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>يرفض برنامج التشغيل %1 بلا تشفير إلى أن يسجّل أحد الدخول</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>أضف allowPublicKeyRetrieval=true إلى خيارات عنوان URL</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>يوفر الخادم التشفير؛ ولا يستخدمه Connector/J 5.1 إلا إذا طلبته خيارات عنوان URL</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>استخدم Connector/J 5.1.49، وضع في خيارات عنوان URL القيم useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2 بدل useSSL=false</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>مجموعة محارف %1 هي %2، وهي أعرض مما ينبغي: يفشل إنشاء جداولها بالخطأ %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>لا يوجد في %1 إلا جزء من جداولها: انقطع سكربت أو -Dsetup</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>احذف %1 وأنشئها من جديد قبل تشغيل السكربت الخاص بها</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>لا تُحفظ في أسماء المستخدمين إلا الحروف اللاتينية. لحفظ غيرها، قبل أن تحتوي على جداول: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>لا تُحفظ في أسماء المستخدمين إلا الحروف اللاتينية: أضف characterEncoding=UTF-8 إلى خيارات عنوان URL</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>لا توجد قواعد بيانات بعد؛ وما ينشئه das-setup منها يحصل على مجموعة المحارف المناسبة</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>في المستودع ملفات من قبل: تفقد العقدة الجديدة مجلداتها التي تحمل الأسماء نفسها</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>استخدم مجلدًا فارغًا لعنقود جديد</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>، أو أنشئ له المجلد الناقص: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>تقبلها العقد رغم ذلك؛ ولا يقبلها هذا الاختبار. اجعل هذا الجهاز يثق بجهة إصدارها لاختبار الباقي</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1: يتطلب عميل المنتجات 1.7 أو أحدث</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>تشترك فيها كل العقد، لذا يجب أن تكون على %1.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>لا يحتوي %1 على برنامج تشغيل MySQL</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>يذكر ملف manifest فيه مكتبة أخرى.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 ليس OSGi bundle: تتجاهله الخوادم</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>مع %1 تضيع الأحداث الكبيرة</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>مع %1 لا يمكن تخزين أي حدث</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>يفشل Connector/J 5.1 حيث تكتب خدمة التحليلات بياناتها؛ ولا يفشل الإصدار 8.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>احذف الخيار</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>يحتاج إلى Java 17، وهذه الخوادم تعمل على 7 أو 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>لا تجد خدمة التحليلات إعدادات لقاعدة البيانات التي يبلّغ عنها.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>استخدم MySQL Connector/J، فهو يعمل مع MariaDB أيضًا</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>لا تجد خدمة التحليلات إعدادات لقاعدة البيانات التي يبلّغ عنها من تلقاء نفسه. يعمل MySQL Connector/J مع MariaDB أيضًا.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>أضف %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>لصنف برنامج التشغيل اسم آخر في Connector/J 8 وما بعده</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>في مسار مجلد تثبيت %1 مسافة</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>لا يشغّل مشغّل الخادم شيئًا هناك، ولا يعطي أي رسالة.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>فك ضغط الحزمة في مجلد بلا مسافات في مساره</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>تعامل المفهرسات العقد ذات المعرّف نفسه كعقدة واحدة.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>سبق تشغيل حزمة المنتج: معرّف العقدة فيها، %1، سيصبح معرّف كل عقدة</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>احذف %1 من مجلد تثبيت %2 قبل بدء تشغيلها</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>لا يوجد في %1 برنامج تشغيل %2</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>لا يوجد ملف jar الخاص بـ %1 في %2، حيث يبحث هذا الإصدار. بدونه لا يُفتح أي مصدر بيانات.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>الأحداث محفوظة في %1.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>السجل لعدة حاويات، منها %1: احفظ سجل كل حاوية على حدة</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>يستمع Spark على %1، وهو عنوان آخر للجهاز غير %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>شغّل العقدة مع وضع SPARK_LOCAL_IP=%1 قبل سطر تشغيلها</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>يستخدم هذا الإصدار أحدث واجهة شبكة أُنشئت، مثل docker0: أزلها</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>هذه الحزمة هي %1، لكن الخطة مخصصة لـ %2؛ اختر الحزمة الأخرى أو المنتج الآخر</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>المدخل «%1» تالف: %2؛ نزّل الحزمة من جديد</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>أحد أقراص العقدة ممتلئ</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>ترك خادم أُنهي قسرًا قفله على فهرس، ولم يُكتب في الفهرس منذ ذلك</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>أحد الجداول غير موجود: لم يُشغَّل سكربت قاعدة البيانات</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>أضف allowPublicKeyRetrieval=true إلى خيارات عنوان JDBC URL</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>كل الاتصالات في مجمع أحد مصادر البيانات مستخدمة</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>عند بدء التشغيل مع -Dsetup يُسجَّل هذا قبل إنشاء الجداول؛ ولا ضرر منه</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>تحقق من أن عقد DataNode تعمل، ومن أنها سُجّلت بعناوين يصل إليها غيرها، ومن أن منفذها مفتوح</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>قارن rdbms-config.xml بملف الحزمة: وُضعت نسخة أقدم منه في حزمة أحدث</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>صحّح ذلك الاسم في ملف hosts؛ يقبل DAS 3.1.0 وما بعده أيضًا SPARK_LOCAL_IP=ADDRESS قبل سطر التشغيل</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>احذف قاعدة البيانات، وأنشئها مع CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>كان HBase ما زال يبدأ التشغيل</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>لا يسمح HDFS لحساب هذا الخادم بالكتابة</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>أفرغ مساحة، وأعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>أنشئ المجلد /_data واجعل ذلك الحساب مالكه؛ تعمل كل العقد بحساب واحد، أو بقيمة واحدة لـ HADOOP_USER_NAME</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>يسجّل MySQL 8 دخول الحساب بمفتاح لا يحق لبرنامج التشغيل طلبه</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>اذكر NameNode النشط في الخطة، واكتب الملفات من جديد، وأعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>لا يمكن الوصول من هذه العقدة إلى أي DataNode في HDFS</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>لا شيء مطلوب، إلا إذا استمر ذلك</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>ارفع maxActive لمصدر البيانات، وارفع معه max_connections لقاعدة البيانات</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>ارفع حد هذا الحساب (nofile)، وأعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>شغّل سكربت الحزمة على قاعدة البيانات تلك، كما في دليل التشغيل</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>لا يستطيع Spark كتابة جدوله: ينقص recordMergeQuery وrecordInsertQuery في القسم الساري من rdbms-config.xml</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>يأخذ Spark العنوان الذي يؤدي إليه اسم الجهاز، وليس للجهاز هذا العنوان</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>أوقف العقدة، واحذف write.lock المذكور في السطر، وأعد تشغيلها</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>NameNode المذكور في الخطة ليس النشط</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>لا يحق لحساب الخادم فتح كل ما يحتاج إليه من ملفات</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>نفدت ذاكرة الخادم، وربما توقف جزء منه</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>لا تتسع قاعدة بيانات بترميز utf8 أو utf8mb4 لجداول المخازن</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>ما زالت هذه العقدة تعتمد على عضو لم يعد موجودًا، لذا تفشل سكربتاتها</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>انتظر حتى يقدّم الجداول، وهو لا يقدّمها ما دام HDFS في الوضع الآمن؛ ثم أعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>مطلوب: %1؛ قدّمه عبر --secrets FILE أو في الطرفية عند السؤال</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>رئيس Spark الخارجي</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. إذا تُرك مجلد التثبيت كما هو فسيستمر في العمل كما يعمل الآن.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>طبّق الخطة، أو اترك مجلد التثبيت كما هو</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>كل العقد (%1)</translation>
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
        <translation>هي على خادم لدى العقد الأخرى. تعمل، لكنها تضيع بضياع العقدة.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>استخدم قاعدة بيانات على الخادم</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1: المسار %2 موصول مرتين</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>الأول في السطر %1. ولن يبدأ سجل Registry عندئذ.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>احذف أحدهما</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>سجل Registry المشترك للإعداد (config)</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>سجل Registry الموصول للإعداد (config)</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>يجب أن يحتوي على اسم واحد على الأقل</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>«%1» لا يصلح اسمًا؛ استخدم الحروف اللاتينية والأرقام و- و_</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>الإصدار %1 غير معروف؛ يقرأ هذا البرنامج الإصدارات حتى %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>قاعدة البيانات «%1» ملف على كل عقدة</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>ضعها على الخادم</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>خادم %1 بلا مضيف</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>العقد على عدة أجهزة وتتشارك خادم %1 واحدًا.</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>خادم %1 بلا مستخدم</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>لم يُحدَّد ملف jar الخاص بـ %1</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>لا تحتوي الحزم على برنامج تشغيل %1. بدونه لا يُفتح أي مصدر بيانات.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>خادم %1 بلا اسم خدمة</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>يذكر عنوان URL اسم خدمة أو SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>أدخل اسم الخدمة أو SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>استخدم عناوين IP لكل العقد أو أسماء DNS لها كلها.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>الخدمة</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>هل تريد الكتابة رغم ذلك؟</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>الاتصال بقواعد البيانات وZooKeeper/HBase وHDFS وSVN والمضيفين المذكورين؛ لا يغيّر شيئًا</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>هذه فقط، مفصولة بفواصل: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>لم يتغير شيء؛ يجيب --yes عن السؤال</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Enter: يبقى كما هو هناك)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>تحديد خادم بريد التنبيهات</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>على كل مستقبِل، في %1، إذا كان يجب إرسال التنبيهات بالبريد الإلكتروني: القيم نفسها على الجميع، لأن كلًا منها قد يصبح المرسِل.</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>جعل API Manager يرسل أحداثه</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>على كل عقدة من عقد API Manager، في repository/conf/api-manager.xml: داخل &lt;Analytics&gt;، بدل العناصر التي تحمل هذه الأسماء. الحساب هو مسؤول API Manager نفسه، ويجب أن تعرفه عقد التحليلات بكلمة المرور نفسها.</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>جعل API Manager يقرأ الإحصاءات</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>على كل عقدة من عقد API Manager، في repository/conf/datasources/master-datasources.xml: بدل مصدر البيانات الذي يحمل هذا الاسم، مع كلمة مرور قاعدة البيانات. ثم أعد تشغيل API Manager.</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>جعل Identity Server يرسل أحداثه</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>على كل عقدة من عقد Identity Server، في repository/deployment/server/eventpublishers: في IsAnalytics-Publisher-wso2event-AuthenticationData.xml وIsAnalytics-Publisher-wso2event-SessionData.xml، بدل الخاصية التي تحمل هذا الاسم. اسم المستخدم وكلمة المرور فيهما لحساب على عقد التحليلات، وهو admin في حزمة المنتج.</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>جعل Identity Server يبلّغ عن عمليات تسجيل الدخول والجلسات</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>على كل عقدة من عقد Identity Server، في repository/conf/identity/identity.xml: بدل المستمعات التي تحمل هذه الأسماء. ثم أعد تشغيل Identity Server.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>جعل ESB يرسل أحداثه</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>على كل عقدة من عقد ESB، في repository/deployment/server/eventpublishers: في MessageFlowConfigurationPublisher.xml وMessageFlowStatisticsPublisher.xml، بدل الخاصية التي تحمل هذا الاسم. اسم المستخدم وكلمة المرور فيهما لحساب على عقد التحليلات، وهو admin في حزمة المنتج.</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>جعل ESB يجمع الإحصاءات</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>على كل عقدة من عقد ESB، في repository/conf/synapse.properties: بدل السطر الذي يحمل هذا الاسم. ثم أعد تشغيل ESB.</translation>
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
        <translation>لا تذكر الخطة أي خادم %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>الجداول: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>وهي فارغة</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>قواعد بيانات غائبة (%1 من %2)، ولا يحق لـ %3 إنشاؤها: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>لم يُجرَّب الحساب ولا قواعد البيانات</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>ثبّت Java هنا، واختر ملف jar لبرنامج التشغيل في الخطة</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>يقبل %1 الاتصالات</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>يحتاج %1 إلى إصدار Java أحدث مما على هذا الجهاز</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>اختر برنامج تشغيل يلائم إصدار Java على العقد</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>لا يفتح %1 قاعدة البيانات %2 باسم %3: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>ستستخدم الخوادم برنامج التشغيل وعنوان URL والحساب نفسها: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>لم يفتح %1 قاعدة البيانات %2 خلال %3</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>يفتح %1 كل مصادر البيانات: %2 %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>توقف خيارات عنوان URL التشفير</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>اذكر شهادة جهة الإصدار بالخيار sslrootcert في خيارات عنوان URL، أو اضبط sslmode=require</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>دخل %1</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>بدأ %1 تسجيل دخول %2 ثم توقف عن الرد: لم ينتهِ خلال %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>تحقق من حمل الخادم، ومما يقع بين هذا الجهاز والخادم؛ أو امنح الاختبار وقتًا أطول</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>والحال نفسها أو أسوأ مع %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>في قاعدة البيانات %1، باسم مالكها: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>لا يوجد في %1 المخطط (schema) %2 لـ %3</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>لا يحق لـ %1 إنشاء جداول في %2</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>لا يحق لـ %1 القراءة والكتابة في بعض الجداول (%2 من %3) في %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>اطلب من مسؤول تنفيذ SQL الذي يعرضه das-setup databases، أو ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>تفقد أسماء المستخدمين حروفًا في %1</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>قبل أن تحتوي على جداول، أنشئها من جديد مع ENCODING &apos;UTF8&apos; TEMPLATE template0</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>لا توجد أي قاعدة بيانات بعد</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>اذكر الخادم الأساسي لا خادمًا احتياطيًا (standby)؛ أو أضف targetServerType=primary إلى خيارات عنوان URL، فيعثر عليه برنامج التشغيل</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>لا يعرف PostgreSQL %1 الأمر ON CONFLICT، الذي يحدّث به Spark ومخزن الأحداث الجداول</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>استخدم PostgreSQL 9.5 أو أحدث</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>خادم احتياطي (standby)، يتجاوزه برنامج التشغيل</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>اضبط max_connections على %1 في postgresql.conf وأعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>استخدم PostgreSQL JDBC 42.2.29 مع Java 8 على العقد. لا يصلح لذلك أي برنامج تشغيل على Java 7: نفّذ عندئذٍ SET password_encryption = &apos;md5&apos;، وأعطِ الحساب كلمة مروره من جديد، واكتب md5 في pg_hba.conf</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>يستطيع كل برنامج تشغيل تسجيل الدخول هنا</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>للحساب كلمة مرور SCRAM، ولا يعرفها كل برنامج تشغيل</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>لا يعرف %1 كلمات مرور SCRAM، وللحساب كلمة مرور منها</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>يسجّل %1 الدخول بكلمة مرور SCRAM الخاصة بالحساب</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>يحتاج إلى Java 8 على العقد</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 دور (role) لا يسجّل الدخول</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>اطلب من مسؤول تنفيذ ALTER ROLE ... LOGIN له</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>لا يسمح %2 بدخول %1 من هذا الجهاز</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>أضف عناوين كل العقد إلى pg_hba.conf، وعنوان هذا الجهاز لاختباره، وأعد تحميل إعداد الخادم. يقول الخادم: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>ارفع max_connections، أو حد الحساب أو قاعدة البيانات. يقول الخادم: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>لا يقبل %2 أحدًا الآن: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>انتظر حتى يكتمل بدء تشغيله، ثم اختبر من جديد</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>اطلب من مسؤول تنفيذ ذلك أو منح الصلاحية</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>اذكر الخادم الأساسي لا خادمًا احتياطيًا (standby)</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>لا يعرف %2 الحساب: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>اطلب من مسؤول إنشاءه أولًا: CREATE ROLE ... LOGIN PASSWORD ...</translation>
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
        <translation>شغّل ssl على الخادم، أو اضبط sslmode=prefer في خيارات عنوان URL</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>تعذر إنشاء اتصال مشفّر مع %1: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>تحقق من شهادة الخادم ومن ssl_min_protocol_version</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>يطلب %1 كلمة مرور %2 بصيغة يستطيع أي أحد على الطريق قراءتها؛ لم تُرسل</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>اكتب scram-sha-256 أو md5 بدل password في pg_hba.conf، أو شغّل ssl على الخادم</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>راجع سجل أخطاء الخادم</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>تحقق منهما، ومن أن الخادم يقبل حسابات خاصة به إلى جانب حسابات Windows</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>اجعله عضوًا في db_owner هناك</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>اطلب من مسؤول تنفيذ SQL الذي يعرضه das-setup databases</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>يحق للحسابات إنشاء الجداول في كل قاعدة بيانات</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>يحتاج إلى Java، وإلى ملف jar لبرنامج التشغيل في الخطة</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>انتهى Ansible بلا أي رسالة</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>تبقى كلمات المرور في %2 على %1 نصًا مكشوفًا</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>يشترك فيها API Manager وكل العقد، لذا يجب أن تكون على %1.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>يذهب سجل Registry للإعداد الخاص بالعقد إلى /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>المنتج الذي تصل أحداثه إلى هنا يحفظ سجله هناك: في قاعدة بيانات واحدة سيغيّر كل منهما ما يخص الآخر.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>سيرسل %1 و%2 البريد الإلكتروني بطريقتين مختلفتين</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>المستقبِل النشط هو الذي يرسل التنبيهات، وقد يصبح أي منها نشطًا.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>اكتب خادم البريد نفسه في output-event-adapters.xml لدى كليهما</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>احذفها، وأنشئها مع CHARACTER SET latin1: تظهر جداولها بعد دقائق</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>ابحث عن خطأ في مصادر البيانات في الأعلى، وقارن stats-datasources.xml بالخطة: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>قاعدة بيانات إحصاءات API Manager ليست بمجموعة المحارف latin1، فتعذر إنشاء جداولها</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>لا تجد سكربتات Spark قاعدة بيانات لإحصاءات API Manager</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>يلزم %1 لأن %2 يسجّل الدخول به: أدخله في صفحة «قواعد البيانات»، أو مرّره عبر --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>مع --create: تشغيل سكربتات الحزمة أيضًا في قواعد البيانات التي بلا جداول</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>كتابة صفحة عن العنقود لتسليمها</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>فيها الرسم، والعقد مع عناوينها ومنافذها، وقواعد البيانات والخدمات، وما كُتب في مجلدات التثبيت على هذا الجهاز ومتى كُتب. لا تحتوي على أي كلمة مرور.</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>ملف HTML المطلوب كتابته</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>يعرف SSH كل المضيفين.</numerusform>
            <numerusform>لا يعرف SSH هذا المضيف بعد. هل تثق به؟</numerusform>
            <numerusform>لا يعرف SSH هذين المضيفين بعد. هل تثق بهما؟</numerusform>
            <numerusform>لا يعرف SSH %n مضيفين بعد. هل تثق بهم؟</numerusform>
            <numerusform>لا يعرف SSH %n مضيفًا بعد. هل تثق بهم؟</numerusform>
            <numerusform>لا يعرف SSH %n مضيف بعد. هل تثق بهم؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>هل تريد استعادة ما غيّره آخر توزيع؟ تتوقف الخوادم التي شغّلها، ويُعاد تشغيل التي كانت تعمل من قبل بملفاتها القديمة.</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>لم يتغير شيء؛ يثق --new-keys بالمضيفين الجدد</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>فحص العقد فقط، وذكر ما سيُنفَّذ على كل منها، بهذا الترتيب</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>فحص جاهزية كل عقدة منها نفسها فقط: Java والمساحة والساعة والأسماء والمنافذ والحدود، وهل تصل إلى العقد الأخرى وكل الخدمات</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>قواعد البيانات والجداول موجودة: عدم إنشائها قبل أول بدء تشغيل</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>الوثوق بلا سؤال بالمضيفين الذين لا يعرفهم SSH بعد؛ يُرفض المفتاح المتغيّر دائمًا</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>مرة واحدة، في مجلد cluster، حيث يوجد عميل %1 وأي مجلد تثبيت. ينشئ الجداول أيضًا، ويطلب كلمة المرور مرة واحدة.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>يجعل هذا كل خادم خدمة من خدمات systemd. ابتداءً من بدء تشغيله التالي، يشغّله systemctl ويوقفه.</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>لن يكون هناك عندئذٍ من يُدخل كلمة مرور مخزن المفاتيح: احفظها في ملف باسم password-persist.</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>تشغيل الخوادم تلقائيًا بعد إعادة تشغيل الجهاز</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>إلى كل مستقبِل بالتناوب</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>إلى أول مستقبِل يجيب</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>إرسال الأحداث</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>عنوان URL للمستقبِل، لناشر أحداث (event publisher) أو لـ DataPublisher في برنامج خاص بك، بحسب البروتوكول. ويُستخدم معه حساب من حسابات العقد.</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>وضع nginx أمام لوحات المعلومات</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>أو HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>ينشئ طرف آخر جداولها الآن؛ أعد المحاولة بعد انتهائه</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>قد تحتوي على جزء من جداولها: احذفها، وستُنشأ من جديد</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>لا يوجد هناك لـ %1 مخطط (schema) يقبل جداوله</translation>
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
        <translation>يجري إنشاء قواعد البيانات والجداول</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>ستغادر %1 العنقود: يتغير اسمه أو طريقة التقاء أعضائه، ولا تلتقي خوادم العنقود القديم والجديد أبدًا. أوقف كل الخوادم، ثم أعد التوزيع</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>تبدأ</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: يتوقف خادمها، وتعود ملفاتها كما في الحزمة</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>يُعاد تشغيلها بملفاتها القديمة</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>يُعاد تشغيلها، لأن طريقة تشغيلها تغيّرت</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>يُعاد تشغيلها: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1؛ ولا تؤدي عملها أي عقدة أخرى في أثناء ذلك</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>تستمر في العمل كما هي</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>تستمر في العمل، وتقرأ %1 عند بدء تشغيلها التالي</translation>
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
        <translation>تبقى كما هي</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>تعمل من جديد بملفاتها القديمة</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>تتعذر قراءة %1</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>الملف غير موجود، أو ليس ملف jar.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>يمكن إنشاء رزمة لها، لكن لا يمكن كتابة شيء فيها من هنا.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>مجلدات تثبيت %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>لا يوجد في %1 برنامج تشغيل %2</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>أدخل المسار الكامل</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>يعرفها الجميع: لا يحمي المفتاح إلا أذونات الملف.</translation>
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
        <source>Create the index folder in HDFS</source>
        <translation>إنشاء مجلد الفهارس في HDFS</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>مرة واحدة، بصفة المستخدم الأعلى في HDFS، للحساب الذي يشغّل الخوادم. يجب أن يكون هو نفسه على كل عقدة، أو أن يُضبط HADOOP_USER_NAME للجميع.</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: أُعيدت تسميته، إذ لم يعد في الخطة شيء بهذا الاسم</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>يُترك %1 على %2 لمسؤوله، الذي يحفظ SQL أدناه باسم %3 ثم ينفّذ: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>%1 من `das-setup bundle` يفعل ذلك أيضًا، وينشئ الجداول</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>إنشاء ما ينقص على الخادم؛ ولا يتغير فيه شيء آخر. بالنسبة إلى Oracle و SQL Server يعرض ما ينفّذه مسؤولوهما</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1: لم يتغير إلا الرابط الرمزي إليه</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>لا يمكن إنشاء رابط رمزي إلى %1</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 أو 8، و JAVA_HOME للحساب الذي يشغّل الخادم</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1، بعد فك ضغطه ودون تشغيله من قبل</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 في %2</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>تجهيز كل عقدة</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>إن كانت هذه نسخًا فأدخل في الخطة مواضع مجلدات التثبيت؛ وإلا فاستخدم رابطًا رمزيًا</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>ينشئ قواعد بيانات %1 مسؤولها، باستخدام %2 من الرزم. وعندما تصبح موجودة، أعد التوزيع دون إنشاء قواعد بيانات</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>أُخرجت في آخر عملية توزيع وبقيت متوقفة: لإعادتها وزّع خطة تتضمنها</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>لا يستطيع %1 استخدام Secure Vault</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>يحتاج ciphertool.sh الخاص به إلى %1، وهو غير موجود في wso2/analytics/conf.</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>الاستغناء عن Secure Vault</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>رؤساء Spark أكثر من المحلِّلات: %1 مقابل %2</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>%1 من %2 أخرى</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>لا توجد قاعدة باسم %1. يعرض `das-setup explain` كل القواعد.</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>شرح قاعدة من قواعد check، أو عرض كل القواعد</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>يبيّن سلوك المنتج أو قاعدة البيانات أو العميل الذي بُنيت عليه القاعدة، وكيف عُرف ذلك.</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>معرّف قاعدة، كما يعرضه check</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>لا توجد عقد خارج الخطة. هل تريد إيقاف خوادمها واستعادة ملفاتها الأصلية؟</numerusform>
            <numerusform>عقدة واحدة ليست في الخطة. هل تريد إيقاف خادمها واستعادة ملفاتها الأصلية؟</numerusform>
            <numerusform>عقدتان ليستا في الخطة. هل تريد إيقاف خادميهما واستعادة ملفاتهما الأصلية؟</numerusform>
            <numerusform>%n عقد ليست في الخطة. هل تريد إيقاف خوادمها واستعادة ملفاتها الأصلية؟</numerusform>
            <numerusform>%n عقدة ليست في الخطة. هل تريد إيقاف خوادمها واستعادة ملفاتها الأصلية؟</numerusform>
            <numerusform>%n عقدة ليست في الخطة. هل تريد إيقاف خوادمها واستعادة ملفاتها الأصلية؟</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>تُفحص كل العقد قبل تغيير أي منها. يُفك ضغط الحزمة حيث لا يوجد مجلد تثبيت. تُعَدّ كل العقد أو لا شيء منها؛ وتُنشأ قواعد البيانات والجداول الناقصة؛ ثم تبدأ العقد بترتيبها. حيث تعمل خوادم، يذكر الأمر ما يتغير على كل عقدة، ويعيد تشغيل ما يحتاج إلى ذلك واحدة بعد الأخرى؛ والعقدة التي لا تنضم تُستعاد ملفاتها القديمة. تُوقف العقد التي لم تعد في الخطة بعد موافقتك. يوقف Ctrl-C العملية بعد الخطوة الجارية، ويتابع الأمر نفسه من هناك. رمز الخروج 1: لم تصل عقدة إلى النهاية؛ ويبيّن سطرها السبب.</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>رابط رمزي لا ينشئه das-setup هناك أبدًا؛ احذفه</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>يملكه مستخدم آخر؛ اكتب فيه وحده، بحساب ذلك المستخدم أو root</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>يطابق مسار %1 كلمات مرور مختلفة في %2، وسيحتفظ ciphertool.sh بواحدة منها فقط. اكتب مسارًا لكل منها</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>لا يحتوي Secure Vault على هذه الأسرار. تبقى نصًا مكشوفًا: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 محفوظ في Secure Vault باسم %2، وسيظل الخادم يبحث عنه هناك. شغّل Secure Vault، أو عُد إلى الحال السابقة بالأمر `das-setup restore --force`، أو احذف svns:secretAlias</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>قبل أول بدء تشغيل على الإطلاق للعقد الأخرى، انتظر حتى يظهر «Cluster initialization completed» في سجل %1.</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>يحتوي على ملفات خطة أخرى، %1؛ اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>ليس لـ %1 إلا عنوان IPv6، والخوادم تعمل بعناوين IPv4</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>كان التشفير متاحًا في البداية، ولم يعد كذلك الآن</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>يطلب %2 الآن كلمة مرور %1 بطريقة أضعف مما طلبها في البداية؛ لم تُرسل</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>تأكد من أن هذا خادمك. اكتب في pg_hba.conf طريقة واحدة لكل قواعد البيانات</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>يطلب %1 كلمة مرور يستطيع أي أحد على الطريق قراءتها؛ لم تُرسل</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>اجعل svnserve يوفر CRAM-MD5 أو DIGEST-MD5، أو استخدم https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>تواصل العمل بملفاتها القديمة</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 عنوان IPv6؛ والخوادم لا تعمل إلا بعناوين IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>يضبط سكربت تشغيلها -Djava.net.preferIPv4Stack=true.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>أدخل عنوان IPv4</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>ملأ خادم آخر قاعدة بيانات المستخدمين الفارغة في الوقت نفسه</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>شغّل هذا الخادم من جديد</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>أوقف ما يشغله وشغّل الخادم من جديد، أو أعطِ العقدة إزاحة منافذ أخرى</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>منفذ الويب مشغول، فلا يصل أحد إلى وحدة تحكم هذا الخادم</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>إزالة النسخ الاحتياطية التي تمت استعادتها؛ فهي لا تزال تحتوي على كلمات مرور</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>المخطط</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 هو صنف برنامج تشغيل %2 وليس %3</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>أدخل مستخدم قاعدة البيانات</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>أدخل مستخدم المستودع</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>لم تنتهِ عملية نشر أخرى (%1). هل تريد المتابعة رغم ذلك؟</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>تتغير ملفاتها</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>يُعاد تشغيلها بملفات متغيرة</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>تُستعاد ملفاتها السابقة</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>تتوقف وتُستعاد ملفاتها السابقة</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>في %1 القيمة «%2» لكن المطلوب «%3»</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>اضبط «%1» هناك</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. نزّله من %2 وأدخله في الخطة</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>ينزّل ملفات jar الناقصة عبر Maven ويضمّنها</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>في كل عقدة ESB، استبدل هذا السطر في conf/synapse.properties. ثم أعد تشغيل ESB.</translation>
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
        <translation>%1 يُحتسب للنصاب فقط</translation>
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
        <translation>المجموع الاختباري للتنزيل خاطئ</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>فشل Maven. لمعرفة السبب نفّذ: %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>الناشرون</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>مستخدمو اللوحات</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>استخدم قواعد بيانات منفصلة للعنقود الجديد فقط</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>لا يدير DAS Setup قواعد بيانات %1</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>سيُستخدم %1 فقط</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>أدخل مضيفًا واحدًا أو عنوان JDBC يتضمن %1</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 يرفض الشهادات الموقّعة ذاتيًا</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>أضف encrypt=true أو encrypt=false إلى عنوان JDBC</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>تُبقي الخطة إعدادات كل عقدة. لن تنضم العقدة الجديدة.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>اسم جدول أطول مما يقبله هذا الإصدار من Oracle</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>رفض خادم قاعدة البيانات الوصول: خطأ في المستخدم أو كلمة المرور أو المضيف، أو مدخل ناقص في Secure Vault</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>أضف ملف jar لبرنامج التشغيل كما في README الحزمة، ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>قارن KeyAlias في carbon.xml بناتج keytool -list</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>غير ضار أثناء بدء العقدة الخاملة</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>استورد شهادة الخادم إلى client-truststore.jks لدى العميل</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>زد قيمة المعامل PROCESSES في Oracle</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>أحد طرفي الاتصال لا يثق بشهادة الآخر</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>توقف Spark، مثلًا بعد انقطاع قاعدة البيانات</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>برنامج تشغيل JDBC غير موجود</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>يتعذر الوصول إلى خادم قاعدة البيانات من العقدة</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>اتصالات خادم قاعدة البيانات كثيرة جدًا</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>قد لا يوجد اسم المفتاح المذكور في carbon.xml في مخزن المفاتيح</translation>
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
        <translation>انتظرت هذه العقدة مفهرسًا غادر العنقود</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>جرى التخطي؛ يجيب %1 عن السؤال: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>لا مضيفين آخرين في العنقود لتسجيل الدخول إليهم.</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيف آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيفين اثنين آخرين في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيفين آخرين في العنقود؟</numerusform>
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
        <translation>جرى التخطي: يحتاج %1 إلى كلمة مرور sudo أو إلى مستخدم SSH آخر</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>تسجيل الدخول إلى الأعضاء الآخرين دون سؤال</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>طباعة سكربت ينشئ لقطة على عقدة</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>تحتوي اللقطة على الإعدادات دون كلمات المرور. يقرؤها الأمر `das-setup import`.</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>تأخذ %1 إعدادات %2 التي ليست ملفاتها على هذا الجهاز؛ انشر عبر SSH أو أدخل لقطة من %2</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>كما في %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>لا يُنسخ %1 لأن أدوار %2 مختلفة</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 مثبّتة بالفعل؛ أنشئ الرزم دون الحزمة الكاملة</translation>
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
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>اللقطة ناقصة أو جرى تعديلها؛ أنشئها من جديد</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>يحتوي على عدة خوادم؛ مرّر إلى snapshot.sh مجلد أحدها</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>فقدت %1 إعداداتها؛ اختر العقدة التي تأخذ منها الإعدادات (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 عقدة جديدة؛ اختر حزمة المنتج</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>لم يُستورد العضو %1</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>أعد الاستيراد وأدخل عنوانه أيضًا</translation>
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
        <source>%1 would start from the original files</source>
        <translation>ستبدأ %1 من الملفات الأصلية</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>ستنقصها مخازن المفاتيح ومخازن المستخدمين وملفات jar الموجودة في العقد الأخرى.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>أخذ إعدادات %1</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>اجعل كل عقدة جديدة تأخذ إعدادات عقدة قيد التشغيل (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>لا يمكن تخطي %1: تأخذ عقدة جديدة إعداداتها</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>تتوقف</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>يُعاد تشغيلها مع كل العقد الأخرى لأن كلمة مرور قاعدة البيانات تتغير</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 على مضيف آخر هو %2؛ انشر عبر SSH أو أنشئ رزمًا</translation>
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
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>مكتبات عميل SVN، كما يصف README.md في كل رزمة</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>الخا&amp;دم</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>ما توجد فيه قواعد البيانات. يتبعه عنوان URL وبرنامج التشغيل والأسماء والأوامر.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>ال&amp;مضيف</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>جهاز خادم قاعدة البيانات، في عنوان URL لكل مصدر بيانات. يجب أن تصل إليه كل عقدة بهذا الاسم: مع localhost ستبحث كل منها عن خادم لديها. عند وجود عدة مضيفين لتجاوز الأعطال، تُكتب متتالية وبينها فواصل.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>المن&amp;فذ</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>منفذ خادم قاعدة البيانات، في عناوين URL نفسها.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>المست&amp;خدم</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>يحتاج إلى كل الصلاحيات على قواعد البيانات هذه من كل عقدة.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>الخدم&amp;ة</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>الخدمة التي يعرفها مستمع (listener) الخادم، في كل عنوان URL. يُكتب SID بالصيغة :SID.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>الم&amp;ثيل</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>مثيل مسمّى من SQL Server، في كل عنوان URL بدل المنفذ. اتركه فارغًا لاستخدام المثيل الموجود على ذلك المنفذ.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>عن&amp;وان URL</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>عنوان JDBC URL لكل مصدر بيانات، مع خيارات برنامج التشغيل. لا مكان فيه لكلمة مرور.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>&amp;قاعدة البيانات</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>قاعدة بيانات الأحداث، في عنوان URL لمصدر البيانات WSO2_ANALYTICS_EVENT_STORE_DB في analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase m&amp;aster</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>اسم HBase master ومنفذه: hbase.master في analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>المنفذ على كل هؤلاء المضيفين، عادةً 2181. يضبط hbase.zookeeper.property.clientPort في analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HDFS NameNod&amp;e</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs:// ثم اسم NameNode ومنفذه: fs.default.name في analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>م&amp;جلد البيانات</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>الخاصية dfs.data.dir في analytics-datasources.xml: حيث تحفظ أجهزة Hadoop نصيبها من HDFS، كما في إعداداتها.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>عنوان &amp;URL للمستودع</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>SvnUrl في carbon.xml على كل عقدة. العقدة التي لا تصل إليه لا تحصل على شيء مما يُنشر.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>المست&amp;خدم</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>SvnUser في carbon.xml على كل عقدة. إذا لم تكن له صلاحية الكتابة فلن يُودَع شيء.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>إ&amp;لحاق معرّف المستأجر بعنوان URL</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>SvnUrlAppendTenantId في carbon.xml على كل عقدة. بدونه يتشارك كل المستأجرين مجلدًا واحدًا، فتختلط عناصر النشر الخاصة بهم.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>AutoCommit في carbon.xml: مفعّل لهذه العقدة ومعطّل لكل العقد الأخرى. انشر هنا فقط؛ ما يُنشر على عقدة أخرى يبقى عليها.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>&amp;نطاق العنقود</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>نطاق العنقود في axis2.xml على كل عقدة. العقدة ذات النطاق المختلف تبدأ، لكنها لا تنضم أبدًا.</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>حفظ كلمات المرور في Secure &amp;Vault</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>توضع في ملفات الإعداد أسماء مستعارة بدل كلمات المرور. لا يستطيع خادم العقدة قراءتها قبل تشغيل ciphertool.sh عليها.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>&amp;رؤساء Spark</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>carbon.spark.master.count في spark-defaults.conf على المحلِّلات. ينتظر Spark حتى يعمل هذا العدد من المحلِّلات: إذا كان العدد أكبر مما يجب فلن يبدأ أبدًا.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>الرابط الر&amp;مزي</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>carbon.das.symbolic.link في spark-defaults.conf على المحلِّلات. إذا كان الرابط مفقودًا أو يؤدي إلى موضع آخر، فلن يجد Spark مكتبات الخادم. اتركه فارغًا إذا كان لكل مجلدات التثبيت المسار نفسه.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>&amp;حفظ حالة معالجة الأحداث</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>يضبط الحفظ في event-processor.xml للمستقبِلات. لا يحذف الخادم أبدًا ملفاته في cep_persistence.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>العقدة</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>اسم قصير مثل receiver1. تُسمّى به الرزمة والعقدة في كل قائمة؛ ولا يرد في أي ملف من ملفات المنتج.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>العنوان</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>localMemberHost في axis2.xml، وسطر في قائمة الأعضاء على كل العقد الأخرى. مع localhost أو عنوان لا تصل إليه العقد الأخرى تبقى العقدة وحدها.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>منفذ العنقود</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>localMemberPort في axis2.xml؛ لا تنقله الإزاحة. يجب أن يكون مفتوحًا بين كل العقد، وتحتاج عقدتان على العنوان نفسه إلى منفذين مختلفين.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>إزاحة المنافذ</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Offset في carbon.xml، وتُضاف إلى منافذ الخادم. تحتاج العقد التي على جهاز واحد إلى إزاحات لا يتعارض معها منفذان؛ وإلا فلن تعمل العقدة الثانية.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>حجم الكومة</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>يضبط -Xmx في wso2server.sh، مثل 4g أو 2048m. اتركه فارغًا للإبقاء على الحجم الحالي.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>اسم المضيف</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>HostName في carbon.xml: الاسم الوارد في الروابط التي يتلقاها المستخدمون والعملاء. إذا لم يتحول إلى عنوان فلن تؤدي الروابط إلى شيء.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>اسم مضيف الإدارة</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>MgtHostName في carbon.xml: اسم وحدة تحكم الإدارة.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>قاعدة البيانات</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>سجل Registry الخاص بالعقدة: WSO2_CARBON_DB في master-datasources.xml. إذا استخدمت عقدتان قاعدة بيانات واحدة أفسدت كل منهما سجل الأخرى. ولا تُستخدم ما دامت صفحة «قواعد البيانات» تُبقي كل سجل في مجلد تثبيته.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>مجلد التثبيت</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>المجلد على العقدة الذي يحتوي على حزمة المنتج بعد فكها (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>مصدر الإعدادات</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>لعقدة جديدة أو مفقودة: العقدة التي تأخذ منها الإعدادات ومخازن المفاتيح وملفات jar.</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>استخدام مكتبات عميل SVN في %1</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>حجم الكومة في %1 غير صالح: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>تحتاج Java إلى 256m على الأقل لبدء الخادم.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1: مكتبات عميل SVN مطلوبة</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1: مكتبات عميل SVN مطلوبة</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>يستقبل الأحداث ويخزّنها؛ يُشغَّل بالخيار -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>يجعل الأحداث المخزّنة قابلة للبحث؛ يُشغَّل بالخيار -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>يشغّل سكربتات Spark؛ يُشغَّل بالخيار -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>تعرض النتائج على المستخدمين.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>منفذ وحدة تحكم الإدارة، محسوبًا من الإزاحة.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>«%1» ليس عددًا</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 قيمة محسوبة</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>«%1» ليس نعم ولا لا</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>أنشئ المجلد .subversion هناك، واجعل هذا المستخدم مالكه</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>زِد حجم الكومة لهذه العقدة في الخطة، ثم انشر</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>يتعذر على عميل SVN الكتابة في المجلد الرئيسي لمستخدم الخادم</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>يُعاد تشغيلها مع كل العقد الأخرى؛ يجب أن تقبل قاعدة البيانات كلمة المرور السابقة</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>لن تنضم %1: تحتفظ الخطة بإعدادات العضوية في axis2.xml، وهي ليست في الملف الأصلي. اختر العقدة التي تأخذ إعداداتها (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>لا يتغير مصدر البيانات %1 في %2؛ أدخل العنوان الجديد أو كلمة المرور الجديدة هناك أيضًا</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8، و JAVA_HOME للحساب الذي يشغّل الخادم</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>وكذلك في %1، السطر %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>تعلن %1 العنوان %2، لكنها مدرجة بالعنوان %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>صحّح هذا السطر أو قوائم الأعضاء</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>يحتوي %1 على Data Analytics Server، لكنه غير مدعوم بعد</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>للعقدة الجديدة، أنشئ جداولها وأضف المشغّل يدويًا</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1: إعدادات عضوية العنقود غير موجودة في axis2.xml</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>الخادم الذي يُحتسب للنصاب ليس في الخطة</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>إذا غيّرت النطاق أو أحد العناوين، فغيّره هناك أيضًا</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>العقد التي سبق تشغيلها تُبقي سجل الإعداد في قاعدة البيانات القديمة</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>يتذكر السجل المحلي هذا الوصل.</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>استخدم الحزمة الأصلية. وللعقد المثبّتة، استورد لقطاتها</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>انتهت صلاحية إحدى الشهادات</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>صدرت إحدى الشهادات لاسم مضيف آخر</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>يقرأ أحد السكربتات جدول أحداث غير موجود</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>أحد الفهارس أطول مما يسمح به حجم الصفحة في DB2</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>اتصل بالاسم الوارد في الشهادة، أو استبدل الشهادة</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>أنشئ قاعدة البيانات بحجم صفحة 32 K</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>انشر خطط التنفيذ نفسها على المستقبِلَين</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>انشر تدفق ذلك الجدول، أو أزل السكربت</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>اقرأ السبب تحت هذا السطر، أو أوقف تقارير JDBC في metrics.xml</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>استبدلها في مخزن المفاتيح وفي مخازن الثقة لدى العملاء</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>اختبر كلمة المرور الواردة في الإعداد باستخدام keytool -list</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>رفضت قاعدة البيانات المقاييس. الأحداث غير متأثرة</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>تنقص العقدة الخاملة خطط تنفيذ موجودة في العقدة النشطة</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>كلمة مرور أحد مخازن المفاتيح خاطئة</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>يتعذر على السجل استخدام قاعدة بياناته</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>%1 غير موجود؛ استخدم --secrets FILE</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>شغّل العقد الأخرى ذات هذا الدور. إن كانت تعمل فأعد تشغيل هذه العقدة</translation>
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
        <source>exists</source>
        <translation>موجودة</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>فارغة</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>لا جداول فيها</numerusform>
            <numerusform>فيها جدول واحد</numerusform>
            <numerusform>فيها جدولان</numerusform>
            <numerusform>فيها %n جداول</numerusform>
            <numerusform>فيها %n جدولًا</numerusform>
            <numerusform>فيها %n جدول</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>تغيّر بعده</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>يُختبر</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>غير موجودة بعد</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>غير موجودة بعد: %1 من %2</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>كلها موجودة</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>لا أخطاء</numerusform>
            <numerusform>خطأ واحد</numerusform>
            <numerusform>خطآن</numerusform>
            <numerusform>%n أخطاء</numerusform>
            <numerusform>%n خطأ</numerusform>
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
        <translation>جارية</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>مقفلة</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>غير لازمة</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>لم تُزَر</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>%1 اليوم</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>%1 أمس</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>انقطعت عملية نشر سابقة. استعدها أولًا: اختر «على هذا الحاسوب» في علامة التبويب الأخرى</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 حسب عنوان URL</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 على %2</translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>يجري الاختبار، %1 من %2. يمكنك متابعة العمل.</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>تغيّر بعد الاختبار في %1</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>أُوقف في %1. %2</translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 مكررة</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>«%1» ليس دورًا</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>الأدوار</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>تخطي</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>العمود %1</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>نجح</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>فشل</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>جرى تخطيه</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>لم يُختبر: أُوقف</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>في الانتظار</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>إنشاء قواعد البيانات...</numerusform>
            <numerusform>إنشاء قاعدة بيانات واحدة...</numerusform>
            <numerusform>إنشاء قاعدتي بيانات...</numerusform>
            <numerusform>إنشاء %n قواعد بيانات...</numerusform>
            <numerusform>إنشاء %n قاعدة بيانات...</numerusform>
            <numerusform>إنشاء %n قاعدة بيانات...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>نسخ الإعداد</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>%1 أخرى مثلها</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>لا يمكن استخدام %1 حزمةً أصلية</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>اختر ملف zip أو مجلد حزمة المنتج. يمكنك المتابعة بدونها.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>عُرفت من bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>ما إصدار هذه الحزمة؟</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>ملفاتها تطابق عدة إصدارات.</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>يمثّل هذا أكثر من %1 عقدة</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>ينقص رقم</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>ليس للمدى نهاية</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>ينتهي المدى قبل بدايته: %1 أصغر من %2</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>القوس «]» ليس له قوس بداية</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>القوس «[» غير مغلق</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>بدأت</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>يتشارك %1 و%2 مصدر البيانات %3؛ أعطِ كليهما قاعدة البيانات نفسها والمستخدم نفسه</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>لا يتغير مخزن المستخدمين في %1؛ أدخل العنوان الجديد أو كلمة المرور الجديدة هناك أيضًا</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>تبقى كلمة مرور %1 في %2؛ عيّن كلمة المرور الجديدة هناك</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>ما زال %1 يحتوي على العنوان القديم %2؛ غيّره هناك إن كان يعني هذه العقدة</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>لا يُنسخ مخزن المفاتيح %1؛ انسخه من %2</translation>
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
        <source>This is not a text file. It is replaced completely.</source>
        <translation>هذا الملف ليس نصًا: يُستبدل كاملًا.</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>فرق الملف</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>الملفات</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>حزمة غير مقروءة</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>اختر حزمة أخرى</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>حزمة غير مدعومة</translation>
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
        <translation>الحزمة غير موجودة</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>لا يوجد في الحزمة %1 الذي ينشئ الجداول: حدّد الحزمة الكاملة كما نُزّلت في «source»</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1، عند الحرف %2</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>مفقود؛ انسخه من حزمة المنتج الأصلية</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>ليس ملفًا عاديًا؛ استبدل به الملف الأصلي</translation>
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
        <translation type="unfinished">يحتاج كل بدء تشغيل إلى ملف password-tmp: القسم 4 من دليل التشغيل. {5 ?}</translation>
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
        <translation type="unfinished">التخطيط</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation type="unfinished">تسجيل الدخول</translation>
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
        <translation type="unfinished">تم الوصول</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation type="unfinished">أُعدّت</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation type="unfinished">انضمت</translation>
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
        <translation type="unfinished">فشل</translation>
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
        <translation type="unfinished">مخزن الأحداث</translation>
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
        <translation type="unfinished">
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation type="unfinished">نُسخ</translation>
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
        <translation type="unfinished">يجري إعداد العقد</translation>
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
        <translation type="unfinished">منفذ موازن الحمل</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation>كل المشكلات</translation>
    </message>
</context>
<context>
    <name>das::BackupsModel</name>
    <message>
        <source>all deployed files</source>
        <translation>كل الملفات المنشورة</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>يُفحص قبل الاستعادة</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1، %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>العقدة</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>ملفات للاستعادة</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>الملفات</translation>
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
        <translation>النسخ الاحتياطية</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>عقد للاستعادة</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>عر&amp;ض التغييرات</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>قراءة النسخ الاحتياطية</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>تتعذر قراءة النسخ الاحتياطية</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>حدد العقد المراد استعادتها</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>تح&amp;ديث</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>ينشئ DAS Setup نسخة احتياطية قبل كل عملية نشر.</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>عبر SSH تُوقَف الخوادم أولًا. للتراجع انشر من جديد.</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>في %1 ملفات معدّلة: %2. ستُستعاد هي أيضًا، وتُحفظ النسخ المعدّلة في das-setup-backup.</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>&amp;تخطي %1</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>&amp;تخطي العقد المعدّلة</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>ملفات للاستعادة: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>لم تُستعد أي عقدة إلى ملفات ما قبل %1</numerusform>
            <numerusform>استُعيدت عقدة واحدة إلى ملفات ما قبل %1</numerusform>
            <numerusform>استُعيدت عقدتان إلى ملفات ما قبل %1</numerusform>
            <numerusform>استُعيدت %n عقد إلى ملفات ما قبل %1</numerusform>
            <numerusform>استُعيدت %n عقدة إلى ملفات ما قبل %1</numerusform>
            <numerusform>استُعيدت %n عقدة إلى ملفات ما قبل %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>لم تُستعد العقد</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restoring %n nodes</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform>لا عقد لاستعادتها.</numerusform>
            <numerusform>هل تريد استعادة عقدة واحدة؟</numerusform>
            <numerusform>هل تريد استعادة عقدتين؟</numerusform>
            <numerusform>هل تريد استعادة %n عقد؟</numerusform>
            <numerusform>هل تريد استعادة %n عقدة؟</numerusform>
            <numerusform>هل تريد استعادة %n عقدة؟</numerusform>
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
        <translation type="unfinished">إلغاء</translation>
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
        <translation>الرزم</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>الرزمة</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>مجلد الرزم</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>&amp;رزم العقد</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>تحتوي الرزم على كلمات مرور. شاركها عبر قناة آمنة فقط.</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>لم تُنشأ الرزم</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>يجري إنشاء الرزمة %1 من %2: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>تحتوي كل رزمة عندئذٍ على الخادم كاملًا، جاهزًا لفك ضغطه على جهاز فارغ.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>إ&amp;نشاء الرزم</numerusform>
            <numerusform>إ&amp;نشاء رزمة واحدة</numerusform>
            <numerusform>إ&amp;نشاء رزمتين</numerusform>
            <numerusform>إ&amp;نشاء %n رزم</numerusform>
            <numerusform>إ&amp;نشاء %n رزمة</numerusform>
            <numerusform>إ&amp;نشاء %n رزمة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>لا رزم</numerusform>
            <numerusform>رزمة واحدة</numerusform>
            <numerusform>رزمتان</numerusform>
            <numerusform>%n رزم</numerusform>
            <numerusform>%n رزمة</numerusform>
            <numerusform>%n رزمة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>سيُنشأ مجلد cluster بلا رزم</numerusform>
            <numerusform>ستُنشأ رزمة واحدة ومجلد cluster</numerusform>
            <numerusform>ستُنشأ رزمتان ومجلد cluster</numerusform>
            <numerusform>ستُنشأ %n رزم ومجلد cluster</numerusform>
            <numerusform>ستُنشأ %n رزمة ومجلد cluster</numerusform>
            <numerusform>ستُنشأ %n رزمة ومجلد cluster</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>لم تُنشأ أي رزمة</numerusform>
            <numerusform>أُنشئت رزمة واحدة</numerusform>
            <numerusform>أُنشئت رزمتان</numerusform>
            <numerusform>أُنشئت %n رزم</numerusform>
            <numerusform>أُنشئت %n رزمة</numerusform>
            <numerusform>أُنشئت %n رزمة</numerusform>
        </translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>حزم كاملة (%1 لكل منها)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>حزم كاملة: يلزم ملف zip للحزمة</translation>
    </message>
    <message>
        <source>new</source>
        <translation type="unfinished">جديد</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation type="unfinished">يحل محل ملف %1</translation>
    </message>
    <message>
        <source>Creates one zip per node, for someone else to install.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished">الحجم</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation type="unfinished">اختر حزمة المنتج</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation type="unfinished">اختر مجلدًا</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation type="unfinished">أدخل المسار الكامل للمجلد</translation>
    </message>
    <message>
        <source>Bundles are created from the original files.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation type="unfinished">إ&amp;ظهار</translation>
    </message>
    <message>
        <source>Cannot open the runbook</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runbook</source>
        <translation type="unfinished">دليل التشغيل</translation>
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
        <translation type="unfinished">حُفظ ما أُفسح به المكان، مع ~ في نهاية اسمه.</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">إلغاء</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation type="unfinished">موضع إنشاء الملفات على هذا الجهاز. لا يصل شيء إلى العقد من تلقاء نفسه.</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation type="unfinished">اختي&amp;ار...</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation type="unfinished">الم&amp;جلد</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation type="unfinished">أُوقف. لم يُنشأ شيء</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation type="unfinished">المجلد كما كان من قبل.</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ChangeSummary</name>
    <message>
        <source>Go to %1</source>
        <translation type="unfinished">انتقال إلى %1</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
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
قبل: %2</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation type="unfinished">التغييرات</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation type="unfinished">بحث عن عقدة أو ملف أو قيمة</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation type="unfinished">لا يُبقي في الشجرة إلا ما يحتوي على هذا النص. ينقلك Enter إلى الشجرة، ويعيد Escape إظهار كل شيء.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation type="unfinished">ترتيب الشجرة</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation type="unfinished">يجمّع التغييرات حسب العقدة أو حسب الملف.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation type="unfinished">حسب العقدة</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation type="unfinished">حسب الملف</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation type="unfinished">إظهار &amp;كلمات المرور</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation type="unfinished">مغادرة الصفحة تخفيها من جديد.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation type="unfinished">التغيير السابق (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation type="unfinished">التغيير التالي (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation type="unfinished">نسخ فرق هذا الملف</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation type="unfinished">فرق الملف</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation type="unfinished">على %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation type="unfinished">يُضاف هذا الملف. ليس نصًا: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation type="unfinished">يُستبدل هذا الملف. ليس نصًا.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation type="unfinished">التغيير %1 من %2</translation>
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
        <translation type="unfinished">إ&amp;عادة الفحص</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation type="unfinished">ف&amp;حص العقد</translation>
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
        <translation type="unfinished">إلغاء</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation type="unfinished">إلغاء</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation type="unfinished">كلمة مرور sudo على %1</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>اختبا&amp;ر الاتصال</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>إي&amp;قاف الاختبار</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>إ&amp;عادة الاختبار</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>لا شيء لاختباره بعد</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>أدخل كلمة المرور لاختبار الاتصال.</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>لم يُختبر بعد</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>نجح مع تحذيرات.</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>جرى تخطي بعض الاختبارات.</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>نجحت كل الاختبارات.</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>نُسخ: %1</translation>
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
        <translation>%1، %2: %3</translation>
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
        <translation>اسم قاعدة البيانات في عنوان JDBC. استخدم قاعدة بيانات منفصلة لكل غرض.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>ملف H2 على كل عقدة</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>لا شيء مطلوب</translation>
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
        <translation>الخادم الذي توجد عليه قاعدة البيانات. اختر من القائمة: Alt+Down.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>المستخدم</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>مستخدم قاعدة البيانات. في Oracle هو المخطط الذي يحتوي على الجداول.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>كلمة المرور</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>كلمة مرور ذلك الحساب. اتركها فارغة إن كانت هي المذكورة أعلاه. تُحفظ في الذاكرة، ولا توضع في الخطة أبدًا.</translation>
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
        <source>Local registry (one per node)</source>
        <translation>سجل Registry المحلي (واحد لكل عقدة)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>واحدة لكل عقدة</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>نقل قاعدة بيانات</translation>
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
        <translation>&amp;كلمة المرور</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>لا قواعد بيانات لإنشائها على %1.</numerusform>
            <numerusform>هل تريد إنشاء قاعدة بيانات واحدة على %1؟</numerusform>
            <numerusform>هل تريد إنشاء قاعدتي بيانات على %1؟</numerusform>
            <numerusform>هل تريد إنشاء %n قواعد بيانات على %1؟</numerusform>
            <numerusform>هل تريد إنشاء %n قاعدة بيانات على %1؟</numerusform>
            <numerusform>هل تريد إنشاء %n قاعدة بيانات على %1؟</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>إ&amp;نشاء</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>يجري إنشاء قواعد البيانات. يمكنك متابعة العمل.</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>خوادم العنقود وقواعد بياناته.</translation>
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
        <translation>إ&amp;زالة هذا الاتصال</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>ينتقل ما عليه إلى أول الاتصالات الأخرى</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>إ&amp;ضافة اتصال</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>إلى خادم آخر، لبعض قواعد البيانات</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>مستخدم منفص&amp;ل لكل قاعدة بيانات</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>لكل قاعدة بيانات مستخدمها. الصفوف التي بلا كلمة مرور تستخدم الكلمة أعلاه.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>مستخدمو قواعد بيانات منفصلون</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>مستخدم واحد لكل قواعد البيانات</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>إ&amp;ظهار SQL</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>أوامر SQL التي تنشئ قواعد البيانات</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>كل منها على الاتصال الذي تختاره</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>في Oracle كل قاعدة بيانات مستخدم (مخطط)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>اتصال آخر</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>إزالة اتصال</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>لا قواعد بيانات لإنشائها.</numerusform>
            <numerusform>هل تريد إنشاء قاعدة بيانات واحدة؟</numerusform>
            <numerusform>هل تريد إنشاء قاعدتي بيانات؟</numerusform>
            <numerusform>هل تريد إنشاء %n قواعد بيانات؟</numerusform>
            <numerusform>هل تريد إنشاء %n قاعدة بيانات؟</numerusform>
            <numerusform>هل تريد إنشاء %n قاعدة بيانات؟</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>&amp;إنشاء قواعد البيانات...</numerusform>
            <numerusform>&amp;إنشاء قاعدة بيانات واحدة...</numerusform>
            <numerusform>&amp;إنشاء قاعدتي بيانات...</numerusform>
            <numerusform>&amp;إنشاء %n قواعد بيانات...</numerusform>
            <numerusform>&amp;إنشاء %n قاعدة بيانات...</numerusform>
            <numerusform>&amp;إنشاء %n قاعدة بيانات...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>لا يغيّر الاختبار شيئًا.</translation>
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
        <translation>في الانتظار</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>جارٍ</translation>
    </message>
    <message>
        <source>done</source>
        <translation>تم</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>جرى تخطيه</translation>
    </message>
    <message>
        <source>State</source>
        <translation>الحالة</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>نشر</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>انشر على العقد، أو أنشئ ملفات لينشرها شخص آخر.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 من %2</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1، اليوم %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>فشل</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>النشر جارٍ</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>أدخل كلمة مرور %1</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>كلمة مرور S&amp;ubversion</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>إ&amp;ظهار</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>ال&amp;تالي</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>إ&amp;غلاق</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>لا أخطاء في الخطة</numerusform>
            <numerusform>صحّح خطأ واحدًا في الخطة</numerusform>
            <numerusform>صحّح خطأين في الخطة</numerusform>
            <numerusform>صحّح %n أخطاء في الخطة</numerusform>
            <numerusform>صحّح %n خطأ في الخطة</numerusform>
            <numerusform>صحّح %n خطأ في الخطة</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>كلمة مرور &amp;%1</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>لا أخطاء في الخطة</numerusform>
            <numerusform>صحّح خطأ واحدًا في الخطة لنشرها</numerusform>
            <numerusform>صحّح خطأين في الخطة لنشرها</numerusform>
            <numerusform>صحّح %n أخطاء في الخطة لنشرها</numerusform>
            <numerusform>صحّح %n خطأ في الخطة لنشرها</numerusform>
            <numerusform>صحّح %n خطأ في الخطة لنشرها</numerusform>
        </translation>
    </message>
    <message>
        <source>View</source>
        <translation>ما تعرضه الصفحة</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>النسخ الاحتياطية</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>محدّثة</translation>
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
        <translation>&amp;فتح المجلد</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>إي&amp;قاف</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>التقدم</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>إذا أوقفت العملية فلن يبقى شيء مما بُدئ.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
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
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>أُغلق DAS Setup أثناء عملية نشر</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>تنتهي الخطوة الحالية وحدها، وقد يستغرق ذلك بضع دقائق. ثم انشر من جديد للاستئناف.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>&amp;فتح %1</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;لاحقًا</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>ما يُنشر على عقدة يصل إلى العقد الأخرى عبر مستودع Subversion.</translation>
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
        <translation>SVN، تودع %1</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>تودع عقدة واحدة ما تنشره عليها، وتسحبه كل العقد الأخرى كل دقيقة. عقدتان مودِعتان تعرقل إحداهما الأخرى. تُحفظ كلمة المرور في الذاكرة، وفي حلقة مفاتيح سطح المكتب إذا طلبت ذلك.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>&amp;Subversion</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>تودع عقدة واحدة، وتسحب كل العقد الأخرى كل دقيقة.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>&amp;بلا</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>&amp;كلمة المرور</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>&amp;مكتبات عميل SVN</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>انشر المكوّنات على هذه العقدة. وهي عادةً مستقبِل.</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>لم يُودَع شيء.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>تغيير مزامن النشر</translation>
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
        <source>SVN client libraries</source>
        <translation>مكتبات عميل SVN</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>اختي&amp;ار...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>اختيار مكتبة عميل SVN لإضافتها</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit وTrilead (ملفات jar). لا تتضمنها حزم المنتج.</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>إزالة مكتبة عميل SVN</translation>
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
        <translation>إي&amp;قاف الاختبار</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>ا&amp;ختبار الكل</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>اختبار اتصالات الخطة كلها (Ctrl+T)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>ت&amp;صدير...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>&amp;SVG، لصفحات الويب والمحررات...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>&amp;PNG، للمستندات والبريد...</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>مع العقد وقواعد البيانات، للتسليم</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>تقرير بصيغة &amp;HTML...</translation>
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
        <translation type="unfinished"></translation>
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
        <translation>&amp;حفظ</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>إ&amp;غلاق بلا حفظ</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>&amp;متابعة التحرير</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>دليل المستخدم</translation>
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
        <translation>الأسطر من %1 إلى %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>حيث تضع المستقبِلات الأحداث التي تقرؤها المحلِّلات والمفهرِسات.</translation>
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
        <translation>&amp;HBase، مع ملفات الفهرس في HDFS</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>&amp;HBase</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>لأحجام الأحداث الكبيرة. يحتاج إلى عنقود Hadoop عامل.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>قاعدة بيانات إضافية على خادم الصفحة السابقة.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>نصاب &amp;ZooKeeper</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>تغيير نصاب ZooKeeper</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>لم يُكتب شيء.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>تغيير مخزن الأحداث</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>يضبط hbase.zookeeper.quorum في analytics-datasources.xml. افصل المضيفين بفواصل.</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase لأحجام الأحداث الكبيرة ويحتاج إلى عنقود Hadoop عامل؛ يجيب مضيفوه بأسماء يجب أن تحوّلها كل عقدة إلى عناوين. يكفي %1 لاختبار أو لأحداث قليلة.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>تشترك فيها كل العقد. تنشئ الخوادم جداولها عند التشغيل الأول.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>المجلد الذي يحفظ فيه مضيفو Hadoop بيانات HDFS.</translation>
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
        <translation>حُلّ: %1</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation type="unfinished">متقدم</translation>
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
        <translation type="unfinished">تُحفظ كلمة المرور في حلقة المفاتيح لا في الخطة.</translation>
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
        <translation>و%1 أخرى</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>قد تكون فيها ملفات قديمة وجديدة معًا. استعد الملفات السابقة.</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>ا&amp;ستعادة</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;لاحقًا</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>لم تُستعد الملفات</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>إذا استعدت الملفات السابقة، تُحفظ المعدّلة في النسخة الاحتياطية.</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>الا&amp;ستعادة رغم ذلك</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>لم تنقطع أي عملية نشر</numerusform>
            <numerusform>انقطع النشر على عقدة واحدة</numerusform>
            <numerusform>انقطع النشر على عقدتين</numerusform>
            <numerusform>انقطع النشر على %n عقد</numerusform>
            <numerusform>انقطع النشر على %n عقدة</numerusform>
            <numerusform>انقطع النشر على %n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>لم يُعدّل أي ملف بعد كتابته</numerusform>
            <numerusform>عُدّل ملف واحد بعد كتابته</numerusform>
            <numerusform>عُدّل ملفان بعد كتابتهما</numerusform>
            <numerusform>عُدّلت %n ملفات بعد كتابتها</numerusform>
            <numerusform>عُدّل %n ملفًا بعد كتابتها</numerusform>
            <numerusform>عُدّل %n ملف بعد كتابتها</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>عملية نشر سابقة مقطوعة</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>محدّثة</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>يعمل خادم هناك: العملية %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>ستتغير</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>العقدة</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>العقد</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>قراءة مجلدات التثبيت</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>استعادة الملفات</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>استعد عملية النشر المقطوعة أولًا</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>انقطعت عملية نشر سابقة</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>ا&amp;ستعادة</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>لا يمكن تغيير %1</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>إ&amp;عادة الفحص</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>تُحفظ نسخة احتياطية في das-setup-backup داخل كل مجلد تثبيت.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>&amp;نشر</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1، العملية %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1. أوقفها أولًا: الخادم العامل سيستخدم القيم القديمة والجديدة معًا.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>المتابعة رغم ذل&amp;ك</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>تجهيز العقدة %1 من %2: %3</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>فشلت عملية النشر</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>ا&amp;ستعادة...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>لا عقد يتعذر تغييرها</numerusform>
            <numerusform>تتعذر تغيير عقدة واحدة</numerusform>
            <numerusform>يتعذر تغيير عقدتين</numerusform>
            <numerusform>يتعذر تغيير %n عقد</numerusform>
            <numerusform>يتعذر تغيير %n عقدة</numerusform>
            <numerusform>يتعذر تغيير %n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>لا عقد فيها ملفات مختلطة. استعد الملفات السابقة أولًا.</numerusform>
            <numerusform>قد تكون في عقدة واحدة ملفات قديمة وجديدة معًا. استعد الملفات السابقة أولًا.</numerusform>
            <numerusform>قد تكون في عقدتين ملفات قديمة وجديدة معًا. استعد الملفات السابقة أولًا.</numerusform>
            <numerusform>قد تكون في %n عقد ملفات قديمة وجديدة معًا. استعد الملفات السابقة أولًا.</numerusform>
            <numerusform>قد تكون في %n عقدة ملفات قديمة وجديدة معًا. استعد الملفات السابقة أولًا.</numerusform>
            <numerusform>قد تكون في %n عقدة ملفات قديمة وجديدة معًا. استعد الملفات السابقة أولًا.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>لن تتغير أي عقدة</numerusform>
            <numerusform>ستتغير عقدة واحدة</numerusform>
            <numerusform>ستتغير عقدتان</numerusform>
            <numerusform>ستتغير %n عقد</numerusform>
            <numerusform>ستتغير %n عقدة</numerusform>
            <numerusform>ستتغير %n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>لا عقد لل&amp;نشر</numerusform>
            <numerusform>&amp;نشر على عقدة واحدة</numerusform>
            <numerusform>&amp;نشر على عقدتين</numerusform>
            <numerusform>&amp;نشر على %n عقد</numerusform>
            <numerusform>&amp;نشر على %n عقدة</numerusform>
            <numerusform>&amp;نشر على %n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>لا خوادم عاملة</numerusform>
            <numerusform>خادم واحد يعمل</numerusform>
            <numerusform>خادمان يعملان</numerusform>
            <numerusform>%n خوادم تعمل</numerusform>
            <numerusform>%n خادمًا يعمل</numerusform>
            <numerusform>%n خادم يعمل</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>لم يُنشر على أي عقدة</numerusform>
            <numerusform>نُشر على عقدة واحدة</numerusform>
            <numerusform>نُشر على عقدتين</numerusform>
            <numerusform>نُشر على %n عقد</numerusform>
            <numerusform>نُشر على %n عقدة</numerusform>
            <numerusform>نُشر على %n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation type="unfinished">
            <numerusform>لا عقد لاستعادتها.</numerusform>
            <numerusform>هل تريد استعادة عقدة واحدة؟</numerusform>
            <numerusform>هل تريد استعادة عقدتين؟</numerusform>
            <numerusform>هل تريد استعادة %n عقد؟</numerusform>
            <numerusform>هل تريد استعادة %n عقدة؟</numerusform>
            <numerusform>هل تريد استعادة %n عقدة؟</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the interrupted deployment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">إلغاء</translation>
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
        <translation type="unfinished">الملفات</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation type="unfinished">تغيير %1</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation>تغيير مضيف</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>لا مضيفين جدد</numerusform>
            <numerusform>مضيف جديد واحد</numerusform>
            <numerusform>مضيفان جديدان</numerusform>
            <numerusform>%n مضيفين جدد</numerusform>
            <numerusform>%n مضيفًا جديدًا</numerusform>
            <numerusform>%n مضيف جديد</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>مضيفون ملصقون</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>إزالة مضيف</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>إزالة مضيفين</translation>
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
        <translation>الاسم الذي يعطيه Hadoop للمضيف. يوضع في ملف hosts في كل رزمة؛ والعقدة التي لا تستطيع تحويله إلى عنوان لا تصل إلى مخزن الأحداث.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>عنوان ذلك المضيف كما تصل إليه العقد.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>أسماء المضيفين</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>لا أسماء مضيفين بعد</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>يجب أن تحوّل كل عقدة اسم كل مضيف من مضيفي Hadoop إلى عنوان، عبر DNS أو ملف hosts لديها.</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>يجب أن تحلّ كل عقدة هذه الأسماء. يوردها دليل التشغيل لملف hosts.</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>إ&amp;ضافة مضيف</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>&amp;لصق</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>أسطر ملف hosts، أو أسماء وعناوين من جدول بيانات</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>إ&amp;زالة</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>لا أسماء &amp;ناقصة لإضافتها</numerusform>
            <numerusform>إضافة الاسم ال&amp;ناقص</numerusform>
            <numerusform>إضافة الاسمين ال&amp;ناقصين</numerusform>
            <numerusform>إضافة %n أسماء &amp;ناقصة</numerusform>
            <numerusform>إضافة %n اسمًا &amp;ناقصًا</numerusform>
            <numerusform>إضافة %n اسم &amp;ناقص</numerusform>
        </translation>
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
        <translation>نسخ ال&amp;كل</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>إغلاق</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>لم تُستورد أي عقدة</numerusform>
            <numerusform>استوردت عقدة واحدة</numerusform>
            <numerusform>استوردت عقدتان</numerusform>
            <numerusform>استوردت %n عقد</numerusform>
            <numerusform>استوردت %n عقدة</numerusform>
            <numerusform>استوردت %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. راجع الخطة ثم احفظها.</translation>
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
            <numerusform>لا أخرى</numerusform>
            <numerusform>واحدة أخرى</numerusform>
            <numerusform>اثنتان أخريان</numerusform>
            <numerusform>%n أخرى</numerusform>
            <numerusform>%n أخرى</numerusform>
            <numerusform>%n أخرى</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>لا مشكلات</numerusform>
            <numerusform>مشكلة واحدة</numerusform>
            <numerusform>مشكلتان</numerusform>
            <numerusform>%n مشكلات</numerusform>
            <numerusform>%n مشكلة</numerusform>
            <numerusform>%n مشكلة</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>مشكلات هذه الصفحة</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1، الأول من %2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>المشكلات</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>احفظ ملفات jar هذه في مجلد التنزيلات</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>&amp;فتح في المتصفح</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>تنزيل ملفات jar</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>إلغاء (تم %1 من %2)</translation>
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
        <translation type="unfinished">الشهادة</translation>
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
        <translation type="unfinished">إلغاء</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>إ&amp;ضافة عقدة</translation>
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
        <translation>تعبئة لأسفل مع العدّ</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>لصق صفوف</translation>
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
            <numerusform>تكرار عقد</numerusform>
            <numerusform>تكرار عقدة واحدة</numerusform>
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
            <numerusform>إزالة عقد</numerusform>
            <numerusform>إزالة عقدة واحدة</numerusform>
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
            <numerusform>نقل عقد</numerusform>
            <numerusform>نقل عقدة واحدة</numerusform>
            <numerusform>نقل عقدتين</numerusform>
            <numerusform>نقل %n عقد</numerusform>
            <numerusform>نقل %n عقدة</numerusform>
            <numerusform>نقل %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>تعبئة لأسفل</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>لصق صفوف</numerusform>
            <numerusform>لصق صف واحد</numerusform>
            <numerusform>لصق صفين</numerusform>
            <numerusform>لصق %n صفوف</numerusform>
            <numerusform>لصق %n صفًا</numerusform>
            <numerusform>لصق %n صف</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>تغيير %1</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>تغيير عقد</numerusform>
            <numerusform>تغيير عقدة واحدة</numerusform>
            <numerusform>تغيير عقدتين</numerusform>
            <numerusform>تغيير %n عقد</numerusform>
            <numerusform>تغيير %n عقدة</numerusform>
            <numerusform>تغيير %n عقدة</numerusform>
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
        <translation>فحص العقد</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>تعذر فحص العقد</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>قارن مفاتيح المضيفين وثق بها</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>لا توجد عقد يتعذر الوصول إليها</numerusform>
            <numerusform>لا يمكن الوصول إلى عقدة واحدة</numerusform>
            <numerusform>لا يمكن الوصول إلى عقدتين</numerusform>
            <numerusform>لا يمكن الوصول إلى %n عقد</numerusform>
            <numerusform>لا يمكن الوصول إلى %n عقدة</numerusform>
            <numerusform>لا يمكن الوصول إلى %n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>لا عقد لفحصها</numerusform>
            <numerusform>فحص عقدة واحدة</numerusform>
            <numerusform>فحص عقدتين</numerusform>
            <numerusform>فحص %n عقد</numerusform>
            <numerusform>فحص %n عقدة</numerusform>
            <numerusform>فحص %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>يفحص متطلبات كل عقدة واتصالاتها. لا يتغير شيء.</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>إ&amp;عادة الفحص</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>لا مفاتيح مضيف مجهولة</numerusform>
            <numerusform>مفتاح مضيف مجهول واحد</numerusform>
            <numerusform>مفتاحا مضيف مجهولان</numerusform>
            <numerusform>%n مفاتيح مضيف مجهولة</numerusform>
            <numerusform>%n مفتاح مضيف مجهولًا</numerusform>
            <numerusform>%n مفتاح مضيف مجهول</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>قارن البصمات في الجدول ببصمات المضيفين.</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>الو&amp;ثوق بهم</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>&amp;تخطي هذه العقد</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>لا مشكلات في العقد</numerusform>
            <numerusform>في عقدة واحدة مشكلات</numerusform>
            <numerusform>في عقدتين مشكلات</numerusform>
            <numerusform>في %n عقد مشكلات</numerusform>
            <numerusform>في %n عقدة مشكلات</numerusform>
            <numerusform>في %n عقدة مشكلات</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>حدد عقدة واضغط Enter للتفاصيل.</translation>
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
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>تبدأ الخوادم مجموعة بعد مجموعة، كل منها بعد انضمام ما قبلها.</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>يستغرق ذلك أقل من دقيقة.</numerusform>
            <numerusform>يستغرق ذلك نحو دقيقة واحدة.</numerusform>
            <numerusform>يستغرق ذلك نحو دقيقتين.</numerusform>
            <numerusform>يستغرق ذلك نحو %n دقائق.</numerusform>
            <numerusform>يستغرق ذلك نحو %n دقيقة.</numerusform>
            <numerusform>يستغرق ذلك نحو %n دقيقة.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>افحص العقد للمتابعة</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>ف&amp;حص العقد</translation>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Cannot sign in to %n nodes</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <source>Drag a number to move its row</source>
        <translation>اسحب رقمًا لنقل صفه</translation>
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
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>لا عقد بعد</translation>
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
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>صف لكل خادم. يوضع العنوان في قائمة أعضاء كل عقدة أخرى، لذا استخدم عنوانًا تصل إليه كلها، لا localhost. منفذ العنقود هو منفذ Hazelcast؛ وتحتاج عقدتان على عنوان واحد إلى منفذين مختلفين. تُضاف الإزاحة إلى منافذ الخادم، مثل HTTPS 9443. مجلد التثبيت هو المجلد الذي يُفك فيه ضغط المنتج على تلك العقدة. اكتب في عدة صفوف محددة معًا، أو الصق من جدول بيانات.</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>الأدوار والمنافذ</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>الأسماء والمجلدات</translation>
    </message>
    <message>
        <source>View</source>
        <translation>ما تعرضه الصفحة</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>متقدم</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>من صفر محلِّلات</numerusform>
            <numerusform>من محلِّل واحد</numerusform>
            <numerusform>من محلِّلين</numerusform>
            <numerusform>من %n محلِّلات</numerusform>
            <numerusform>من %n محلِّلًا</numerusform>
            <numerusform>من %n محلِّل</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>لا تنضم العقد إلا إلى أعضاء من النطاق نفسه.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>يعمل واحد، ويتولى الآخر عنه. إذا زاد عدد الرؤساء على المحلِّلات لم يبدأ Spark.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>المسار نفسه على كل عقدة، ويشير كل منها إلى مجلد تثبيتها.</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>في وضع HA تستأنف المستقبِلات استعلاماتها بعد إعادة التشغيل.</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>يشفّر كلمات المرور في ملفات الإعداد. يتطلب كل تشغيل كلمة مرور مخزن المفاتيح.</translation>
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
        <translation>اختر حزمة المنتج</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>حزمة من إصدار آخر</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>قراءة حزمة المنتج</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>اختر حزمة بالإصدار المخطَّط</translation>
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
        <translation>ح&amp;زمة المنتج</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>اختيار &amp;zip...</translation>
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
        <translation>ملفات zip (*.zip);;كل الملفات (*)</translation>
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
        <translation>تم التعرّف عليها</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>تجري قراءة %1</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>تم التعرّف على %1</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>الخطة مخصصة لـ %1، لكن الحزمة هي %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>اختر حزمة أخرى أو غيّر الإصدار في الخطة.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>ا&amp;ستخدام %1</translation>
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
        <translation type="unfinished">إلغاء</translation>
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
        <translation>إخفاء كلمة المرور</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>إظهار كلمة المرور</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>كلمة المرور في كل مصدر بيانات أو في Secure Vault. لا تُحفظ في الخطة. اضغط Ctrl+E لإظهارها.</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>يضبط SvnPassword في carbon.xml أو في Secure Vault. لا تُحفظ في الخطة. اضغط Ctrl+E لإظهارها.</translation>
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
        <translation>لصق صفوف</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>معاينة</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>لا صفوف للصقها</numerusform>
            <numerusform>لصق صف واحد</numerusform>
            <numerusform>لصق صفين</numerusform>
            <numerusform>لصق %n صفوف</numerusform>
            <numerusform>لصق %n صفًا</numerusform>
            <numerusform>لصق %n صف</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>يسمّي السطر الأول مما نسخته الأعمدة. لا يتغير شيء قبل موافقتك.</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>يبيّن الصف الأول إلى أين يذهب كل عمود. لا يتغير شيء قبل موافقتك.</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>تغيير تلك الع&amp;قدة</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>إضافتها باسم &amp;جديد</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>القيم المائلة أُنشئت من الاسم ومن العقد الأخرى.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>الإجراء</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>العمود</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>مشتق</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>كما هو</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>تخطي</translation>
    </message>
    <message>
        <source>New</source>
        <translation>جديد</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>متغيّر</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>إ&amp;ضافة %1 وتغيير %2</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>تغ&amp;يير العقد</numerusform>
            <numerusform>تغ&amp;يير عقدة واحدة</numerusform>
            <numerusform>تغ&amp;يير عقدتين</numerusform>
            <numerusform>تغ&amp;يير %n عقد</numerusform>
            <numerusform>تغ&amp;يير %n عقدة</numerusform>
            <numerusform>تغ&amp;يير %n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>إ&amp;ضافة عقد</numerusform>
            <numerusform>إ&amp;ضافة عقدة واحدة</numerusform>
            <numerusform>إ&amp;ضافة عقدتين</numerusform>
            <numerusform>إ&amp;ضافة %n عقد</numerusform>
            <numerusform>إ&amp;ضافة %n عقدة</numerusform>
            <numerusform>إ&amp;ضافة %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>إذا كان الاسم موجودًا من قبل:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>إذا كانت العقدة موجودة من قبل:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>إ&amp;زالة</translation>
    </message>
</context>
<context>
    <name>das::PlanDrawing</name>
    <message>
        <source>Nothing was changed.</source>
        <translation type="unfinished">لم يُكتب شيء.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation type="unfinished">%1 إلى %2</translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation type="unfinished">
            <numerusform>لا اتصالات</numerusform>
            <numerusform>اتصال واحد</numerusform>
            <numerusform>اتصالان</numerusform>
            <numerusform>%n اتصالات</numerusform>
            <numerusform>%n اتصالًا</numerusform>
            <numerusform>%n اتصال</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation type="unfinished">
            <numerusform>لا خدمات</numerusform>
            <numerusform>خدمة واحدة</numerusform>
            <numerusform>خدمتان</numerusform>
            <numerusform>%n خدمات</numerusform>
            <numerusform>%n خدمة</numerusform>
            <numerusform>%n خدمة</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation type="unfinished">%1 لم يُختبر لغياب كلمة المرور: %2.</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation type="unfinished">ان&amp;تقال إلى العقدة</translation>
    </message>
    <message>
        <source>%1, used by all nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation type="unfinished">ان&amp;تقال إلى الخدمة</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation type="unfinished">أنشأه %1 %2، %3</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation type="unfinished">تصدير التقرير</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation type="unfinished">تصدير الرسم</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation type="unfinished">ملف %1 (*.%2)</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation type="unfinished">يجري التصدير</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation type="unfinished">صُدّر باسم %1</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation type="unfinished">تتعذر الكتابة في %1</translation>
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
        <translation>خطط (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>يتعذر فتح الخطة</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>فتح خطة</translation>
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
        <source>A new plan</source>
        <translation>خطة جديدة</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>في %1 تغييرات لم تُحفظ</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>انتهى البرنامج قبل كتابتها في ملف.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>اس&amp;ترداد</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>ت&amp;جاهل</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>تغيّر %1 على القرص بعد فتحه</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>الحفظ يستبدل هذه التغييرات. للاحتفاظ بالنسختين استخدم «حفظ باسم».</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>است&amp;بداله</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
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
        <translation>خطة جديدة</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>معدّلة، غير محفوظة</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>حُفظت في %1</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>لم تُحفظ بعد</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>محفوظة</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>تسمية النطاق باسم الخطة</translation>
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
        <translation>اختر منتجًا مدعومًا</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>اختر حزمة المنتج</translation>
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
        <translation>ال&amp;منتج</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>الإ&amp;صدار</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>ما يعمل على العقد. يحدد الملفات التي تُغيَّر، وكيف يمكن للعقد أن تتقاسم العمل.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>الإصدار الموجود على العقد.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>اختيار المنتج</translation>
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
        <source>Importing. You can keep working.</source>
        <translation>تجري القراءة. يمكنك متابعة العمل.</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>تأخذ الخطة القيمة الموجودة في معظم العقد. تُعرض الاختلافات للمراجعة.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>استيراد</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>لا عقد للاستيراد</numerusform>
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
        <translation>إ&amp;ضافة مجلد...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>لا يغيّر DAS Setup شيئًا على العقد ولا يستورد كلمات المرور.</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>أو أضف مجلد التثبيت لكل عقدة. يمكنك أيضًا إفلات المجلدات أو اللقطات هنا.</translation>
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
        <translation>&amp;عقدة واحدة، عبر SSH</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>&amp;تخطي</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>أدخل كلمة مرور sudo على %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>لا مفاتيح مضيف مجهولة.</numerusform>
            <numerusform>مفتاح مضيف مجهول واحد. هل تثق به؟</numerusform>
            <numerusform>مفتاحا مضيف مجهولان. هل تثق بهما؟</numerusform>
            <numerusform>%n مفاتيح مضيف مجهولة. هل تثق بها؟</numerusform>
            <numerusform>%n مفتاح مضيف مجهولًا. هل تثق بها؟</numerusform>
            <numerusform>%n مفتاح مضيف مجهول. هل تثق بها؟</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>لا مضيفين آخرين في العنقود لتسجيل الدخول إليهم.</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيف آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيفين اثنين آخرين في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيفين آخرين في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيفًا آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيف آخر في العنقود؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>أدخل USER@HOST أو أضف مجلد تثبيت واحدًا لكل عقدة.</translation>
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
        <translation>&amp;حفظ في حلقة المفاتيح</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>تُحفظ لهذا المستخدم والخادم.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>حلقة المفاتيح مقفلة أو غير متاحة. لم تُحفظ كلمة المرور.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>تُحفظ كلمة المرور في حلقة المفاتيح لا في الخطة.</translation>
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
        <translation type="unfinished">تجري المقارنة</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation>نعم</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>فشل</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>جارٍ</translation>
    </message>
    <message>
        <source>no</source>
        <translation>لا</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>استُعيدت</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>العقدة</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>تم الوصول</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>أُعدّت</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>بدأت</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>انضمت</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>آخر رسالة</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>مفتاح جديد: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>لم تعد جزءًا من العنقود</translation>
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
        <translation>عبر SSH</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>العقد</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>أضف عقدًا إلى الخطة</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>اختر حزمة المنتج</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>غير متاح مع Secure Vault</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>ثبّت Ansible على هذا الحاسوب</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>لا يمكن نشر هذه الخطة عبر SSH</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>Ansible غير مثبّت على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>إ&amp;عادة الفحص</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>لن تُعَدّ أي عقدة</numerusform>
            <numerusform>ستُعَدّ عقدة واحدة وتُشغَّل</numerusform>
            <numerusform>ستُعَدّ عقدتان وتُشغَّلان</numerusform>
            <numerusform>ستُعَدّ %n عقد وتُشغَّل</numerusform>
            <numerusform>ستُعَدّ %n عقدة وتُشغَّل</numerusform>
            <numerusform>ستُعَدّ %n عقدة وتُشغَّل</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>لا عقد لاستعادتها.</numerusform>
            <numerusform>هل تريد استعادة عقدة واحدة؟</numerusform>
            <numerusform>هل تريد استعادة عقدتين؟</numerusform>
            <numerusform>هل تريد استعادة %n عقد؟</numerusform>
            <numerusform>هل تريد استعادة %n عقدة؟</numerusform>
            <numerusform>هل تريد استعادة %n عقدة؟</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>استعاد&amp;ة</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>لا عقد لل&amp;نشر</numerusform>
            <numerusform>&amp;نشر على عقدة واحدة</numerusform>
            <numerusform>&amp;نشر على عقدتين</numerusform>
            <numerusform>&amp;نشر على %n عقد</numerusform>
            <numerusform>&amp;نشر على %n عقدة</numerusform>
            <numerusform>&amp;نشر على %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>&amp;متابعة من %1</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>يجري الإيقاف بعد الخطوة الجارية</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>يجري إيقاف الخوادم واستعادة الملفات</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>يجري تشغيل المجموعة %1 من %2</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>يتوقف بعد الخطوة الحالية. تواصل الخوادم العاملة عملها.</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>مستخ&amp;دم SSH</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>كما في إعداد SSH هنا</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>تشغيل ال&amp;خوادم باسم</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>لم يبدأ شيء</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>لا تعمل أي عقدة في العنقود</numerusform>
            <numerusform>تعمل عقدة واحدة كعنقود واحد</numerusform>
            <numerusform>تعمل عقدتان كعنقود واحد</numerusform>
            <numerusform>تعمل %n عقد كعنقود واحد</numerusform>
            <numerusform>تعمل %n عقدة كعنقود واحد</numerusform>
            <numerusform>تعمل %n عقدة كعنقود واحد</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>تُحفظ نسخة احتياطية على كل عقدة.</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>استعادة كل &amp;شيء...</translation>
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
        <source>Their servers are stopped.</source>
        <translation>خوادمها متوقفة.</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>أُوقفت العملية؛ لا تعمل أي عقدة</numerusform>
            <numerusform>أُوقفت العملية؛ تعمل عقدة واحدة</numerusform>
            <numerusform>أُوقفت العملية؛ تعمل عقدتان</numerusform>
            <numerusform>أُوقفت العملية؛ تعمل %n عقد</numerusform>
            <numerusform>أُوقفت العملية؛ تعمل %n عقدة</numerusform>
            <numerusform>أُوقفت العملية؛ تعمل %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>تواصل عملها. يمكنك استئناف النشر في أي وقت.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>لا تعمل أي عقدة.</numerusform>
            <numerusform>تعمل عقدة واحدة وتبقى كما هي.</numerusform>
            <numerusform>تعمل عقدتان وتبقيان كما هما.</numerusform>
            <numerusform>تعمل %n عقد وتبقى كما هي.</numerusform>
            <numerusform>تعمل %n عقدة وتبقى كما هي.</numerusform>
            <numerusform>تعمل %n عقدة وتبقى كما هي.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>لا مشكلات في العقد. هل تريد النشر؟</numerusform>
            <numerusform>في عقدة واحدة مشكلات. هل تريد النشر رغم ذلك؟</numerusform>
            <numerusform>في عقدتين مشكلات. هل تريد النشر رغم ذلك؟</numerusform>
            <numerusform>في %n عقد مشكلات. هل تريد النشر رغم ذلك؟</numerusform>
            <numerusform>في %n عقدة مشكلات. هل تريد النشر رغم ذلك؟</numerusform>
            <numerusform>في %n عقدة مشكلات. هل تريد النشر رغم ذلك؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>قد لا تبدأ خوادمها، أو قد لا يجد بعضها بعضًا.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>&amp;نشر</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>يعود كل ملف استُبدل إلى ما كان عليه. تتوقف الخوادم التي شُغّلت، ويُعاد تشغيل التي كانت تعمل من قبل. إذا عدّل أحد ملفًا بعد ذلك فلن يتغير شيء.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>تغ&amp;يير العقد</numerusform>
            <numerusform>تغ&amp;يير عقدة واحدة</numerusform>
            <numerusform>تغ&amp;يير عقدتين</numerusform>
            <numerusform>تغ&amp;يير %n عقد</numerusform>
            <numerusform>تغ&amp;يير %n عقدة</numerusform>
            <numerusform>تغ&amp;يير %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>يجري تغيير %1: %2 من %3</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>يُنشئ قواعد البيانات والجداول الناقصة قبل التشغيل الأول. يجب أن يصل هذا الحاسوب إلى خادم قواعد البيانات.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>لن تتغير أي عقدة</numerusform>
            <numerusform>ستتغير عقدة واحدة</numerusform>
            <numerusform>ستتغير عقدتان، واحدة تلو الأخرى</numerusform>
            <numerusform>ستتغير %n عقد، واحدة تلو الأخرى</numerusform>
            <numerusform>ستتغير %n عقدة، واحدة تلو الأخرى</numerusform>
            <numerusform>ستتغير %n عقدة، واحدة تلو الأخرى</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>يعرض الجدول الترتيب. تنضم كل عقدة قبل أن تتوقف التالية.</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>العقد التي كانت تعمل من قبل تعمل بملفاتها القديمة.</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>تعمل العقد الأخرى وتبقى كما هي.</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>لم تنتهِ عملية نشر أخرى: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>لم يتغير شيء. إذا كان شخص ينشر الآن فانتظر. وإلا يمكن لهذا النشر أن يحل محله.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>بقي أقل من دقيقة.</numerusform>
            <numerusform>بقي نحو دقيقة واحدة.</numerusform>
            <numerusform>بقي نحو دقيقتين.</numerusform>
            <numerusform>بقي نحو %n دقائق.</numerusform>
            <numerusform>بقي نحو %n دقيقة.</numerusform>
            <numerusform>بقي نحو %n دقيقة.</numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
            <numerusform></numerusform>
            <numerusform></numerusform>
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
        <translation type="unfinished">إلغاء</translation>
    </message>
    <message>
        <source>Close</source>
        <translation type="unfinished">إغلاق</translation>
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
        <translation>MySQL أو MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>يحل الاسم الوارد في الجدول أدناه محل {database}.</translation>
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
        <translation>اختيار &amp;برنامج التشغيل...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>ملف jar لبرنامج تشغيل JDBC، ولا تحتوي عليه أي حزمة. يوضع في كل مجلد تثبيت.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>استخدام المضيف والمنف&amp;ذ</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>لكل المستخدمين</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>عنوان URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>تحرير عن&amp;وان URL</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>لخيارات برنامج التشغيل، أو للصق عنوان URL</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>التغيير إلى المضيف والمنفذ</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>برنامج التشغيل موجود في الحزمة</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>اختيار ملف jar لبرنامج التشغيل</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>أرشيفات Java (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>تغيير ملف jar لبرنامج التشغيل</translation>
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
        <translation>يُعِدّ عناقيد WSO2 DAS وEI Analytics.</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>خطة &amp;جديدة</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;فتح خطة...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>فتح خطة أ&amp;خيرة</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>&amp;حفظ الخطة</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>حفظ الخطة &amp;باسم...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;مساعدة</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>&amp;عن DAS Setup</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>إ&amp;غلاق</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>مث&amp;ل النظام</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>ال&amp;لغة</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;فاتحة</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>&amp;داكنة</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>&amp;المظهر</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>تراجع</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>إعادة</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>الخطة %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>الأخطاء: %1، التحذيرات: %2، التلميحات: %3</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>كل المشكلات</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>مزامن النشر</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>&amp;نسخ</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>التعليمات التي تنشئ قواعد البيانات</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>اختر منتجًا لرؤية SQL.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>نفّذها مرة واحدة بمستخدم يحق له إنشاء قواعد البيانات. لا تحتوي على كلمة مرور.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>التعليمات في الحافظة.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>م&amp;وزّع بالكامل</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>مستقبِلات ومحلِّلات ومفهرِسات ولوحة معلومات، كل منها على عقدة مستقلة.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>ال&amp;حد الأدنى من التوافر العالي</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>عقدتان متطابقتان. إذا تعطلت إحداهما تولت الأخرى.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>م&amp;خصّص</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>أي عدد من العقد وأي مزيج من الأدوار.</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>إ&amp;ظهار المشكلات</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>الخطط الأخيرة</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;فتح خطة...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>استي&amp;راد عنقود موجود...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>اختيار النمط</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>إضافة مجلد تثبيت عقدة</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>لم تُستورد هذه الخطة من أي مجلد: %1.</numerusform>
            <numerusform>استُوردت هذه الخطة من مجلد تثبيت واحد: %1.</numerusform>
            <numerusform>استُوردت هذه الخطة من مجلدي تثبيت: %1.</numerusform>
            <numerusform>استُوردت هذه الخطة من %n مجلدات تثبيت: %1.</numerusform>
            <numerusform>استُوردت هذه الخطة من %n مجلد تثبيت: %1.</numerusform>
            <numerusform>استُوردت هذه الخطة من %n مجلد تثبيت: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>أو ابدأ من خطة أو عنقود موجود</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>لا يدعم %1 نمط النشر هذا.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>أدخل ملف zip الخاص بالحزمة كما نُزّل، أو المجلد الذي فُك ضغطها فيه. تُقرأ فقط ولا تُغيَّر أبدًا. يبيّن bin/version.txt المنتج، وعلى أساسه تُحدَّد الملفات التي تغيّرها الرزم. الحزمة التي سبق تشغيلها تحتوي على بيانات ذلك التشغيل، مثل معرّف عقدة ستشترك فيه كل العقد. يمكنك التخطيط لإصدار بلا حزمة؛ أما الرزم فتحتاج إلى الحزمة.</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>خطة أخيرة</translation>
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
        <source>Saved</source>
        <translation>محفوظة</translation>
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
        <translation type="unfinished">لم تُكتب الحزمة التجريبية</translation>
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
        <translation>الخطوات</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>الحالية</translation>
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
        <source>Deploy</source>
        <translation>نشر</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>صفحة %1</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>المراجعة</translation>
    </message>
    <message>
        <source>Product</source>
        <translation type="unfinished">المنتج</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation type="unfinished">العقد</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation type="unfinished">العنقود</translation>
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
        <translation>%1؛ يمكنك المتابعة</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>ال&amp;سابق</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>ال&amp;تالي</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>إ&amp;غلاق</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>لا أخطاء</numerusform>
            <numerusform>صحّح خطأ واحدًا للمتابعة</numerusform>
            <numerusform>صحّح خطأين للمتابعة</numerusform>
            <numerusform>صحّح %n أخطاء للمتابعة</numerusform>
            <numerusform>صحّح %n خطأ للمتابعة</numerusform>
            <numerusform>صحّح %n خطأ للمتابعة</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>اس&amp;تعراض الخطة</translation>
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
        <translation>ستُعطى القيمة 0.0.0.0 للعقد الأخرى كما هي</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>عقدة لوحة المعلومات لا تشغّل مستقبِلات ولا محلِّلات ولا مفهرِسات</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>مكتبة لعميل Subversion</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>ترى كل العقد سجل Registry واحدًا للإعداد (config)</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>ترى كل العقد سجل Registry واحدًا للحوكمة (governance)</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>أحداث ثنائية (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>أحداث ثنائية (TLS)، غير مستخدمة هنا</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>أحداث ثنائية</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>أحداث ثنائية، غير مستخدمة هنا</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>العقدتان كلتاهما، فالقائمة واحدة على كل منهما، كما في الدليل</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>يعلن بادئة الأسماء المستعارة</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>يكتب EVENT_STORE في HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>يكتب EVENT_STORE_WO في HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>لكل مستأجر مجلد خاص به في المستودع</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Kerberos المضمّن، حيث يكون مفعّلًا</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>LDAP المضمّن، حيث يكون مفعّلًا</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>تأخذ كل عقدة ما أُودع</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>كل عقدة أخرى في العنقود</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>تودع عقدة واحدة بالضبط</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>مزامنة الأحداث في وضع HA</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>إدارة وضع HA</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase، ويُعثر عليه عبر نصاب ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>يكتب INDEX_STAGING_STORE في HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>يحتاج إلى عنقود Storm، وهذا ليس كذلك</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>يقع قبل HA، ويُعتد بأول وضع مفعّل</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>سجل JMX (registry)</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>خادم JMX</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>تنقل منافذ هذه العقدة، ليتسع جهاز واحد لعدة عقد</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>أحد المستقبِلين نشط، والآخر يتولى عنه</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>يجب تفعيل وضع واحد</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>مسار واحد إلى مجلد التثبيت على كل عقدة</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>لا يعمل في وضع HA إلا مستقبِلان</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>يقرأ مصدر بيانات HBase</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>يقرأ مصدر بيانات HDFS</translation>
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
        <translation>بث Spark (broadcast)</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>أصناف Spark</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Spark driver</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>منفّذ Spark (executor)</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>ملفات Spark</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>يجد Spark برنامج تشغيل JDBC تحت الرابط</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>يجد Spark حزم OSGi المضافة تحت الرابط</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>يجد Spark مجلد البيانات تحت الرابط</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>يجد Spark حزم OSGi للخادم تحت الرابط</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>يجد Spark مكتبات الخادم تحت الرابط</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>صفحة تاريخ Spark</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>رئيس Spark (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>صفحة رئيس Spark</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>رئيس Spark</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>يقرأ Spark الإعداد تحت الرابط</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>يقرأ Spark الإعداد تحت الرابط؛ ويُضبط هنا لأن المشغّل يضبطه من جديد بعد load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>يبدأ Spark عند وجود هذا العدد من الرؤساء</translation>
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
        <translation>عميل Subversion</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>كلمة مرور Subversion</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>كلمة مرور Subversion، إلى أن يشفّرها ciphertool.sh</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>العنوان الذي تعطيه هذه العقدة للعقد الأخرى لتصل إليها</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>الاسم المستعار الذي يحفظ Secure Vault كلمة المرور به</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>تشكّل المحلِّلات عنقود Spark الخاص بها عبر Hazelcast</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>عناصر النشر في Subversion</translation>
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
        <translation>مصدر بيانات الفهرس</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>لا يُعتد بقائمة الأعضاء أدناه إلا مع wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>اسم وحدة تحكم الإدارة لهذه العقدة</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>الاسم الذي يصل به المستخدمون والعملاء إلى هذه العقدة</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>الاسم المستعار الوحيد الذي يبحث الخادم به عنها</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>منفذ هذه العقدة في العنقود؛ لا تنقله أي إزاحة</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>سجل Registry الموصول على كل العقد</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>سجل Registry الذي تشير إليه نقاط الوصل؛ وقيمة cacheId هي user@URL لقاعدة البيانات</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>المنفذ الأصلي 11000 هو منفذ عامل Spark أيضًا</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>في السطر الأصلي مسار لا يؤدي إلى شيء</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>المستخدمون والأدوار المشتركة بين كل العقد</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>مصادقة Thrift، حيث تكون مفعّلة</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>أحداث Thrift (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>أحداث Thrift (TLS)، غير مستخدمة هنا</translation>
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
        <translation>يشغّل التجميع العنقودي</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>يأتي المستخدمون والأدوار من قاعدة البيانات المشتركة</translation>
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
        <source>The location of the password, for ciphertool.sh</source>
        <translation>حيث يجد ciphertool.sh الاسم المستعار</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>حيث يطلب المستقبِل الآخر الحالة</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>حيث يرسل المستقبِل الآخر الأحداث للمزامنة</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>هل تتشارك العقد عناصر النشر عبر Subversion</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>هل تُحفظ حالة الاستعلامات الجارية على القرص</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>إذا زاد على عدد هذه العقد فلن ينتهي بدء التشغيل أبدًا</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>يكتب EVENT_STORE في قاعدة بيانات</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>يكتب EVENT_STORE_WO في قاعدة بيانات</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>يُعثر على HBase عبر نصاب ZooKeeper الخاص به</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>يكتب INDEX_STAGING_STORE في قاعدة بيانات</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>تتبع مستخدم قاعدة البيانات وعنوان URL الخاص بها</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>NameNode الخاص بـ HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>سجل Registry للإعداد (config) الموصول على كل العقد</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>قاعدة البيانات التي يقع فيها سجل Registry للإعداد (config)</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>صنف برنامج التشغيل الملائم لملف jar الخاص به</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>برنامج تشغيل قاعدة البيانات</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>مجلد البيانات</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>بيانات الفهرس في قاعدة بيانات</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>كلمة مرور قاعدة البيانات</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>كلمة المرور، إلى أن يشفّرها ciphertool.sh</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>منفذ النصاب</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>مستخدم قاعدة البيانات</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>مصير سجل Registry للإعداد (config) الخاص بالعقدة</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>مصير سجل Registry للحوكمة (governance) الخاص بالعقدة</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>ما يجيب عنه هذا النوع من الخوادم، ولا يترك شيئًا مفتوحًا</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>حيث يحفظ HBase حالته في ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>موضع سجل Registry للإعداد (config) فيها</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>موضع قاعدة البيانات</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>يرفض SQL Server فهرسًا مجمّعًا (clustered) ثانيًا</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>يرفض SQL Server فهرسًا مجمّعًا (clustered) ثانيًا: لن تستطيع سكربتات Spark إنشاء جداولها</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>يرفض SQL Server فهرسًا مجمّعًا (clustered) ثانيًا: لن يكون للأحداث فهرس على الوقت</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>يكتب السجلات الموجودة من قبل دفعة واحدة، بدءًا من PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>أقصى ذاكرة يمكن أن يستخدمها الخادم</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>HBase master</translation>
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
        <translation>عدد رؤساء Spark</translation>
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
        <translation>عدد الأجزاء</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>هدف نقطة التركيب</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>استخدام مزامن النشر</translation>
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
