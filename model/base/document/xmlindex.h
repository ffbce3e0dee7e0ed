#pragma once

#include "base/document/sourcetext.h"
#include "base/document/xmlpath.h"
#include "base/support/result.h"

#include <QList>
#include <QString>

#include <memory>
#include <optional>

namespace das {

/// An attribute of an XML element and its position in the source text.
struct XmlAttribute {
    QString name;       ///< The qualified name, including any namespace prefix.
    QString value;      ///< The unescaped value, with whitespace normalized as XML requires.
    TextSpan span;      ///< The span from the attribute's name to its closing quote.
    TextSpan valueSpan; ///< The span between the quotes.

    bool operator==(const XmlAttribute &) const = default;
};

/// An XML element and its position in the source text. Element IDs are indexes into
/// XmlIndex::elements().
struct XmlElement {
    QString name;        ///< The qualified name, including any namespace prefix.
    int parent = -1;     ///< The ID of the parent element, or -1 for the root.
    QList<int> children; ///< The IDs of the child elements.
    QList<XmlAttribute> attributes;
    QString text; ///< The unescaped text, excluding comments and the text of child elements.
    TextSpan startTag;
    TextSpan endTag; ///< For a self-closing element, this is an empty span after the start tag.

    bool isSelfClosing() const { return endTag.begin == endTag.end; }
    TextSpan span() const { return {startTag.begin, endTag.end}; }
    TextSpan content() const { return {startTag.end, endTag.begin}; }
    /// Returns the attribute with this name, or nullptr if the element has none.
    const XmlAttribute *attribute(const QString &attributeName) const;

    bool operator==(const XmlElement &) const = default;
};

/// The position of an XML comment or processing instruction.
struct XmlCommentOrInstruction {
    bool isComment = true;
    int parent = -1; ///< The ID of the enclosing element, or -1 outside the root element.
    TextSpan span;

    bool operator==(const XmlCommentOrInstruction &) const = default;
};

/// Records the positions of all elements, attributes and comments in the text of an XML file, so
/// that editors can change a value without rewriting the rest of the file.
class XmlIndex {
public:
    /// Parses `source`, or reuses a cached index of the same text.
    ///
    /// Fails with a line number if the XML is malformed, nests more than 200 levels deep, uses an
    /// undeclared entity, or has an internal DTD subset or a tag with more than 1000 attributes.
    static Result<XmlIndex> build(const SourceText &source);

    const QList<XmlElement> &elements() const { return m_elements; }
    const XmlElement &element(int id) const { return m_elements[id]; }
    /// Returns the comments and processing instructions in document order.
    const QList<XmlCommentOrInstruction> &commentsAndInstructions() const
    {
        return m_commentsAndInstructions;
    }
    /// Returns the IDs of the elements that match `path`. A trailing `/@attribute` in the path is
    /// ignored. If `contextElementId` is an element ID, the path is relative to that element.
    QList<int> find(const XmlPath &path, int contextElementId = -1) const;
    /// Returns true if the element has the name of `step` and fulfils all its predicates.
    bool matchesStep(int id, const XmlStep &step) const;
    /// Returns a copy of this index that remembers `edit`, so that the next build() reparses only
    /// the edited element. Returns nullptr if this index already remembers an edit.
    std::shared_ptr<const XmlIndex> copyWithPendingEdit(const TextEdit &edit) const;

private:
    friend class XmlIndexBuilder;

    /// Returns the index of `editedText`, the text after m_pendingEdit, by reparsing only the
    /// edited element. Returns nullopt unless the edit is inside one element that contains neither
    /// child elements nor comments.
    std::optional<XmlIndex> indexAfterPendingEdit(const SourceText &editedText) const;

    QList<XmlElement> m_elements; ///< All elements in document order, starting with the root.
    QList<XmlCommentOrInstruction> m_commentsAndInstructions;
    /// A text edit that the offsets in this index do not reflect yet. The next build() uses it to
    /// reparse only the edited element.
    std::optional<TextEdit> m_pendingEdit;
};

} // namespace das
