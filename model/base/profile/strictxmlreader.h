#pragma once

#include "base/support/result.h"

#include <QDomDocument>
#include <QList>
#include <QStringList>

#include <optional>

namespace das {

/// Reads one of this project's own XML files, and reports content that the caller does not expect.
///
/// Only the first error is kept, with its file and line. The caller can therefore read on after an
/// error, and asks for result() once at the end.
///
/// Never use this class to change a product's file: QDomDocument drops the white space between
/// elements and reorders attributes.
class StrictXmlReader {
public:
    /// Parses `bytes`. It is an error if they are not well-formed XML or if the root element is not
    /// named `rootName`. `file` is the name for error messages.
    StrictXmlReader(const QByteArray &bytes, QString file, QLatin1StringView rootName);

    /// Returns the root element, which is null if the constructor found an error.
    QDomElement root() const { return m_root; }

    /// Returns the child elements of `parent`. Text between them is an error.
    QList<QDomElement> children(const QDomElement &parent);
    /// Returns the content of the CDATA section in `element`, unchanged. It is an error if the
    /// element contains anything else, apart from comments and white space.
    QString readCdata(const QDomElement &element);
    /// Returns the attribute `name`, which must be "true" or "false", or `fallback` if it is
    /// missing.
    bool readBoolAttribute(const QDomElement &element, const QString &name, bool fallback = false);
    /// Returns the attribute `name`, which must be a whole number that is not negative.
    int readIntAttribute(const QDomElement &element, const QString &name);

    /// Records an error if `element` lacks a required attribute, or has an attribute that is
    /// neither required nor optional.
    void checkAttributes(const QDomElement &element, const QStringList &requiredNames,
                         const QStringList &optionalNames = {});
    /// Checks that `element` contains neither text nor elements.
    void checkElementIsEmpty(const QDomElement &element);

    /// Records an error at the line of `node`. For an element, that is where its start tag ends.
    void recordError(const QDomNode &node, const QString &message);
    /// Records an error that already has a file name and line, such as one from an included file.
    void recordError(const Error &error);

    /// Fails with the first error that was recorded. Succeeds if there was none.
    Result<> result() const;

private:
    QString m_fileName;
    QDomDocument m_document;
    QDomElement m_root;
    std::optional<Error> m_firstError;
};

} // namespace das
