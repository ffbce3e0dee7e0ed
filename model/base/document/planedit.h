#pragma once

/// \file
/// Edits XML, JSON, Java properties files and shell scripts while preserving every other byte.
///
/// decodeDocument() turns bytes into a SourceText, planEdit() translates an EditOp into text
/// replacements, and SourceText::withEdits() applies them. setup/change/ uses these functions to
/// configure a node, and base/pack/ uses them to read the current settings.
#include "base/document/sourcetext.h"
#include "base/support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace das {

/// The file format, which determines how a file is decoded and edited.
enum class DocumentKind : quint8 { Xml, Properties, Shell, Json };

/// The operation that an EditOp performs.
enum class EditVerb : quint8 {
    /// Sets the value at EditOp::location, which must match exactly one element, key or variable.
    Set,
    /// Sets the value like Set, but first uncomments the entry if it is commented out, or adds the
    /// entry if it is missing. Shell scripts do not support this operation.
    Uncomment,
    /// Merges the XML fragment EditOp::value into the element at EditOp::location. Inserts the
    /// fragment if that element is missing.
    Ensure,
    /// Makes the XML fragments in EditOp::items the only children of the element at
    /// EditOp::location. Adds that element if it is missing.
    SetChildren,
    /// Sets an option of the java command in a shell script. EditOp::location is "-Dname" or
    /// kMaxHeapJavaOption.
    JavaOption,
};

/// Tells which running servers must restart so that a change takes effect.
enum class RestartNeed : quint8 {
    None, ///< The value matters only while a server starts.
    ThisServer,
    AllServersTogether, ///< Servers with the old and the new value must not meet.
};

/// Marks the edits that belong to a secret which a deployed node may keep.
enum class EditSubject : quint8 { Other, Key, AdminPassword, PlannedPoolSetting };

/// Java's option for the maximum heap size. Its value follows directly, without an equals sign.
inline constexpr QLatin1StringView kMaxHeapJavaOption{"-Xmx"};

/// Describes one change to one file. Plain values are passed unescaped; the editor escapes them.
struct EditOp {
    /// The ID of the configuration rule that produced this edit. The rules of each WSO2 product are
    /// described in productprofile.h.
    QString id;
    EditVerb verb = EditVerb::Set;
    /// The entry to edit: an XML path (see xmlpath.h), a JSON path such as "/host/port", a property
    /// key, a shell variable or a Java option, depending on the file format.
    QString location;
    /// The new value. For EditVerb::Ensure, this is a well-formed XML fragment.
    QString value;
    /// The XML path of the element after which a new element is inserted. If the path is empty or
    /// matches nothing, the new element is appended to its parent. Used by Ensure and Uncomment.
    QString precedingSiblingPath;
    /// The XML fragments of the child elements, for EditVerb::SetChildren.
    QStringList items;
    /// True if the value is a password, which must be masked wherever it is displayed.
    bool secret = false;
    /// If true, EditVerb::Ensure only inserts a missing element and never changes an existing one.
    bool insertsOnlyIfMissing = false;
    /// The product's built-in default for this setting. If the file does not set a value and the
    /// new value equals this default, the file is left unchanged.
    std::optional<QString> defaultValue;
    /// The untranslated explanation that the user sees next to the change.
    QString reason;
    RestartNeed restartNeed = RestartNeed::ThisServer;
    EditSubject subject = EditSubject::Other;
    /// For an optional setting, the value that the product pack has. It is an empty string if the
    /// pack lacks the entry. planRestore() uses it if no earlier value is known.
    std::optional<QString> unsetValue;

    bool operator==(const EditOp &) const = default;
};

/// The text of one setting in a file, such as an XML element, an attribute or a Java option.
struct DocumentEntry {
    TextSpan span;
    TextEdit removal; ///< Removes the entry, together with a line that has nothing else.
};

/// The size limit for an editable file, in bytes. The configuration files of the WSO2 products are
/// about 20 times smaller.
inline constexpr qsizetype kMaxEditableFileBytes = qsizetype(1024) * 1024;

/// Decodes the contents of a file. `file` is the name used in error messages.
///
/// XML files are decoded with their declared encoding, properties files as ISO-8859-1, and other
/// files as UTF-8. Fails if the file is larger than kMaxEditableFileBytes, contains a NUL byte or
/// is invalid in its encoding, or if an XML or JSON file is malformed.
Result<SourceText> decodeDocument(DocumentKind kind, const QByteArray &bytes, const QString &file);

/// Returns the text replacements that apply `op` to `source`, or an empty list if the file already
/// has the requested value.
///
/// Fails if the location is missing or ambiguous, or if the file format does not support the
/// operation or the value. The error names the file and, where possible, the line.
Result<QList<TextEdit>> planEdit(DocumentKind kind, const SourceText &source, const EditOp &op);

/// Returns the contents `bytes` of `file` after `op`. Fails like decodeDocument() and planEdit().
Result<QByteArray> withEditApplied(DocumentKind kind, const QByteArray &bytes, const EditOp &op,
                                   const QString &file);

/// Returns the value that the file currently has at `op.location`, or an empty string if the entry
/// is missing. `op.verb` must be Set, Uncomment or JavaOption.
///
/// Fails if an XML or shell location is invalid or ambiguous, or if the java command is missing.
Result<QString> currentValue(DocumentKind kind, const SourceText &source, const EditOp &op);

/// Returns the short name of the entry at `op.location` for a message, such as "HostName".
QString entryName(const EditOp &op);

/// Returns the text of the entry at `op.location` as it is written, or a null string if the entry
/// is missing or ambiguous.
QString entryText(DocumentKind kind, const SourceText &source, const EditOp &op);

/// Returns the text replacements that take `op` back in `source`. `original` is the file as it was
/// before `op` was first applied.
///
/// The entry gets its original text again, even if that was a comment, or is removed if `op` has
/// added it. If `original` already had the value of `op`, the entry gets EditOp::unsetValue, and
/// stays as it is if there is none.
///
/// Fails if the entry is ambiguous, or if its original value is no longer possible.
Result<QList<TextEdit>> planRestore(DocumentKind kind, const SourceText &source,
                                    const SourceText &original, const EditOp &op);

/// Escapes `value` for use as element text or as a double-quoted attribute in an XML fragment.
QString escapedForXmlFragment(const QString &value);

} // namespace das
