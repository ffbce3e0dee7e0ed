#pragma once

/// \file
/// Fills in the Mustache templates of resources/documents/, from which the runbook, START-HERE.txt
/// and the other documents of an export are made.

#include <QByteArray>
#include <QVariantMap>

namespace das {

/// Returns the document `name`, such as "runbook.html", in UTF-8.
///
/// `values` can contain texts, numbers, booleans, lists and maps. An empty text counts as false.
/// The ending of `name` decides how {{value}} is escaped: for HTML and XML, for Markdown, or as one
/// line of plain text. The paragraphs of a document that ends in ".txt" are wrapped, and its lines
/// that begin with "#." are numbered. {{>NAME}} inserts parts/NAME.txt, a text that is used more
/// than once.
QByteArray renderDocument(const QString &name, const QVariantMap &values);

} // namespace das
