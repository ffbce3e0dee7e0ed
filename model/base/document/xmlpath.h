#pragma once

#include "base/support/result.h"

#include <QList>
#include <QString>
#include <QStringView>

namespace das {

/// A bracketed condition in an XML path. Values are compared after unescaping and trimming.
struct XmlPredicate {
    enum class TestedPart : quint8 {
        Attribute, ///< `[@name='value']` tests the value of an attribute.
        Child,     ///< `[name='value']` tests the text of a child element.
        OwnText,   ///< `[.='value']` tests the text of the element itself.
    };
    TestedPart testedPart = TestedPart::Attribute;
    QString name; ///< The name of the attribute or child element. It is empty for OwnText.
    QString value;

    bool operator==(const XmlPredicate &) const = default;
};

/// One step of an XML path: an element name and the predicates that the element must fulfil.
struct XmlStep {
    QString name; ///< The element name as written in the file, including any namespace prefix.
    QList<XmlPredicate> predicates;

    bool operator==(const XmlStep &) const = default;
};

/// A path in a small subset of XPath: element steps from the root, and an optional attribute.
struct XmlPath {
    QList<XmlStep> steps;
    QString attribute; ///< An attribute of the last element, or empty to select the element.

    /// Returns the path without its attribute and without its last `levelsUp` steps.
    XmlPath parent(qsizetype levelsUp = 1) const;
    /// Returns the path in the syntax that parseXmlPath() accepts.
    QString text() const;

    bool operator==(const XmlPath &) const = default;
};

/// Parses a path such as `/a/b[@n='v'][child="v"][.='v']/@x`. Fails on a syntax error, with a
/// message that contains the path and the column.
Result<XmlPath> parseXmlPath(QStringView text);

} // namespace das
