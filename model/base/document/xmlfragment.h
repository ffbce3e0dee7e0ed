#pragma once

#include "base/document/sourcetext.h"
#include "base/document/xmlindex.h"
#include "base/support/result.h"

#include <QString>
#include <QStringList>

namespace das {

/// The text and the index of an XML file, or of a fragment that will be inserted into a file.
struct XmlFile {
    SourceText source;
    XmlIndex index;
};

/// Parses an XML fragment with one root element. `file` is the name of the destination file, for
/// error messages. Fails if the text contains a NUL character or XmlIndex::build() rejects it.
Result<XmlFile> parseFragment(const QString &text, const QString &file);

/// Refers to one element of a parsed XML fragment by its ID. The root element has the ID 0.
struct FragmentElement {
    const XmlFile &fragment;
    int element = 0;
};

/// The leading whitespace of an element and of the lines nested in it.
struct Indentation {
    QString prefix;     ///< The whitespace before the element itself.
    QString indentStep; ///< The whitespace that each nesting level adds.
};

/// Returns the indentation of `element` and the step by which its children are indented.
Indentation indentationOf(const XmlFile &file, int element);

/// Returns the markup of `fragmentElement` with the given indentation and the line breaks of
/// `file`.
///
/// The fragment must be indented by 4 spaces per level. Lines inside leaf texts and attribute
/// values are not reindented. Fails if adaptToFileEncodingAndNewlines() fails.
Result<QString> indentedMarkup(const XmlFile &file, const FragmentElement &fragmentElement,
                               const Indentation &indentation);

/// Returns the edit that inserts the elements, each on its own line, after `previousSibling`, or at
/// the end of `parent` if `previousSibling` is -1.
///
/// Fails if `parent` contains only text or if the file's encoding cannot represent the markup.
Result<QList<TextEdit>> insertElements(const XmlFile &file, int parent, int previousSibling,
                                       const QList<FragmentElement> &elements);

/// Returns the edit that inserts the `fragmentTexts` as children of `parent`. Works like
/// insertElements(), but takes unparsed text and also fails if a fragment is malformed.
Result<QList<TextEdit>> parseAndInsertElements(const XmlFile &file, int parent, int previousSibling,
                                               const QStringList &fragmentTexts);

/// Returns the edit that gives a self-closing element the escaped `content` and an end tag.
TextEdit fillSelfClosingElement(const XmlFile &file, int element, const QString &content);

/// Returns the edit that removes the element, and its line if nothing else is on that line.
TextEdit removeElement(const XmlFile &file, int element);

} // namespace das
