#include "change/linediff.h"

#include "document/secretvalues.h"

#include <QStringDecoder>

#include <dtl/dtl.hpp>

#include <algorithm>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

namespace das {

namespace {

constexpr int kContextLines = 3;
// Longer texts are shown as replaced: their difference would take minutes.
constexpr size_t kMaxComparedLines = 20000;

/// With its byte order mark, which is a part of the first line.
QString textOf(const QByteArray &bytes)
{
    QStringDecoder utf8(QStringDecoder::Utf8,
                        QStringDecoder::Flag::Stateless | QStringDecoder::Flag::ConvertInitialBom);
    const QString text = utf8(bytes);
    return utf8.hasError() ? QString::fromLatin1(bytes) : text;
}

/// A file as its lines.
struct FileLines {
    explicit FileLines(const QByteArray &bytes) : text(textOf(bytes))
    {
        for (qsizetype at = 0; at < text.size();) {
            const qsizetype lineBreak = text.indexOf(u'\n', at);
            const qsizetype end = lineBreak < 0 ? text.size() : lineBreak + 1;
            lines.push_back(QStringView(text).sliced(at, end - at));
            at = end;
        }
    }
    Q_DISABLE_COPY_MOVE(FileLines)

    bool endsOpen(qsizetype line) const
    {
        return line > 0 && line == std::ssize(lines) && !lines.back().endsWith(u'\n');
    }

    QString text;
    std::vector<QStringView> lines; ///< with their "\n", so that a last one without it is another
};

/// Those lines of a text that the other has too: a number for each different one, and where it is.
struct SharedLines {
    std::vector<int> numbers;
    std::vector<size_t> places;

    void add(int number, size_t place)
    {
        numbers.push_back(number);
        places.push_back(place);
    }
};

/// The lines that occur in both texts, as found in each of them.
struct SharedLinesOfBoth {
    SharedLines before;
    SharedLines after;
};

SharedLinesOfBoth sharedLines(std::span<const QStringView> a, std::span<const QStringView> b)
{
    const auto hash = [](QStringView line) { return qHash(line); };
    std::unordered_map<QStringView, int, decltype(hash)> known(a.size(), hash);
    for (const QStringView line : a)
        known.try_emplace(line, int(known.size()));
    std::vector<bool> isShared(known.size());
    SharedLinesOfBoth shared;
    for (size_t j = 0; j < b.size(); ++j) {
        if (const auto found = known.find(b[j]); found != known.end()) {
            shared.after.add(found->second, j);
            isShared[size_t(found->second)] = true;
        }
    }
    for (size_t i = 0; i < a.size(); ++i) {
        if (const int number = known.at(a[i]); isShared[size_t(number)])
            shared.before.add(number, i);
    }
    return shared;
}

/// The numbers of lines that are equal at the start and at the end of two texts.
struct EqualEnds {
    size_t leading = 0;
    size_t trailing = 0;
};

/// How many lines both begin with, and how many they end with. Some of the latter are left to be
/// compared: a block behind one of its kind is to be shown from its own begin to its end.
EqualEnds equalEnds(const FileLines &before, const FileLines &after)
{
    constexpr size_t kCompared = 8;
    const size_t most = std::min(before.lines.size(), after.lines.size());
    const auto first = std::ranges::mismatch(before.lines, after.lines).in1 - before.lines.begin();
    const auto same = static_cast<size_t>(first);
    size_t last = 0;
    while (last < most - same && before.lines[before.lines.size() - 1 - last] ==
                                     after.lines[after.lines.size() - 1 - last])
        ++last;
    return {same, last > kCompared ? last - kCompared : 0};
}

/// The role of a line in a unified diff: unchanged, only in the old text, or only in the new text.
enum class LineKind : quint8 { Context, Removed, Added };

struct ComparedLine {
    LineKind kind = LineKind::Context;
    int before = 0; ///< line number in the old text, from 1; 0 where it has none
    int after = 0;  ///< line number in the new text, from 1; 0 where it has none
};

/// The lines from shortly before the first difference to shortly behind the last one.
std::vector<ComparedLine> comparedLines(const FileLines &before, const FileLines &after)
{
    const EqualEnds equal = equalEnds(before, after);
    const size_t first = equal.leading;
    const size_t last = equal.trailing;
    const std::span a = std::span(before.lines).subspan(first, before.lines.size() - first - last);
    const std::span b = std::span(after.lines).subspan(first, after.lines.size() - first - last);
    std::vector<ComparedLine> lines;
    const auto add = [&](LineKind kind, size_t i, size_t j) {
        lines.push_back({kind, kind == LineKind::Added ? 0 : int(i) + 1,
                         kind == LineKind::Removed ? 0 : int(j) + 1});
    };
    for (size_t k = first - std::min<size_t>(first, kContextLines); k < first; ++k)
        add(LineKind::Context, k, k);
    size_t i = 0;
    size_t j = 0;
    const auto addChanges = [&](size_t endOfA, size_t endOfB) {
        for (; i < endOfA; ++i)
            add(LineKind::Removed, first + i, 0);
        for (; j < endOfB; ++j)
            add(LineKind::Added, 0, first + j);
    };
    if (a.size() + b.size() <= kMaxComparedLines) {
        const auto [inA, inB] = sharedLines(a, b);
        dtl::Diff<int, std::vector<int>> diff(inA.numbers, inB.numbers);
        diff.compose();
        // Its own line numbers are wrong where a long difference is found in parts.
        size_t placeInA = 0;
        size_t placeInB = 0;
        for (const auto &[number, info] : diff.getSes().getSequence()) {
            if (info.type == dtl::SES_DELETE) {
                ++placeInA;
            } else if (info.type == dtl::SES_ADD) {
                ++placeInB;
            } else {
                addChanges(inA.places[placeInA++], inB.places[placeInB++]);
                add(LineKind::Context, first + i++, first + j++);
            }
        }
    }
    addChanges(a.size(), b.size());
    for (size_t k = 0; k < std::min<size_t>(last, kContextLines); ++k)
        add(LineKind::Context, before.lines.size() - last + k, after.lines.size() - last + k);
    return lines;
}

/// The changed lines with their context, a run for each place.
std::vector<std::span<const ComparedLine>> hunksOf(std::span<const ComparedLine> lines)
{
    std::vector<std::span<const ComparedLine>> hunks;
    size_t begin = 0;
    size_t end = 0; // of the last hunk
    for (size_t i = 0; i < lines.size(); ++i) {
        if (lines[i].kind == LineKind::Context)
            continue;
        const size_t first = i - std::min<size_t>(i, kContextLines);
        if (hunks.empty() || first > end) {
            begin = first;
            hunks.emplace_back();
        }
        end = std::min(lines.size(), i + kContextLines + 1);
        hunks.back() = lines.subspan(begin, end - begin);
    }
    return hunks;
}

/// Those lines of a hunk that have a `number` in a text, as they are shown, one after the other.
class ShownLines {
public:
    ShownLines(std::span<const ComparedLine> hunk, const FileLines &text, int ComparedLine::*number,
               Passwords passwords)
    {
        const auto isThere = [number](const ComparedLine &line) { return line.*number > 0; };
        m_count = static_cast<int>(std::ranges::count_if(hunk, isThere));
        if (m_count == 0)
            return;
        m_first = (*std::ranges::find_if(hunk, isThere)).*number;
        const QStringView begin = text.lines[size_t(m_first) - 1];
        const QStringView end = text.lines[size_t(m_first + m_count) - 2];
        const qsizetype from = begin.data() - text.text.constData();
        const qsizetype to = end.data() + end.size() - text.text.constData();
        m_text = passwords == Passwords::Shown ? text.text.sliced(from, to - from)
                                               : withPasswordsMasked(text.text, from, to);
    }

    /// Without its line break.
    QStringView next()
    {
        const qsizetype lineBreak = m_text.indexOf(u'\n', m_at);
        const qsizetype begin = m_at;
        m_at = lineBreak < 0 ? m_text.size() + 1 : lineBreak + 1;
        return QStringView(m_text).sliced(begin, m_at - 1 - begin);
    }

    qsizetype size() const { return m_text.size(); }
    /// "12,3": where they are in their text.
    QString range() const
    {
        return m_count == 1 ? QString::number(m_first) : u"%1,%2"_s.arg(m_first).arg(m_count);
    }

private:
    int m_first = 0;
    int m_count = 0;
    QString m_text;
    qsizetype m_at = 0;
};

void addHunk(FileDiff &diff, std::span<const ComparedLine> hunk, const FileLines &before,
             const FileLines &after, Passwords passwords)
{
    ShownLines old(hunk, before, &ComparedLine::before, passwords);
    ShownLines now(hunk, after, &ComparedLine::after, passwords);
    QString &text = diff.unified;
    text += u"@@ -%1 +%2 @@\n"_s.arg(old.range(), now.range());
    text.reserve(text.size() + old.size() + now.size() + std::ssize(hunk));
    for (const ComparedLine &line : hunk) {
        const QStringView removed = line.before > 0 ? old.next() : QStringView();
        diff.added += line.kind == LineKind::Added ? 1 : 0;
        diff.removed += line.kind == LineKind::Removed ? 1 : 0;
        text += line.kind == LineKind::Context ? u' ' : line.kind == LineKind::Added ? u'+' : u'-';
        text += line.after > 0 ? now.next() : removed; // context as it will be
        text += u'\n';
        if (before.endsOpen(line.before) || after.endsOpen(line.after))
            text += u"\\ No newline at end of file\n"_s;
    }
}

/// Without the lines that name the file.
FileDiff comparedOf(const FileChange &file, Passwords passwords)
{
    const FileLines before(file.before);
    const FileLines after(file.after);
    FileDiff diff;
    const std::vector<ComparedLine> lines = comparedLines(before, after);
    for (const std::span<const ComparedLine> hunk : hunksOf(lines))
        addHunk(diff, hunk, before, after, passwords);
    return diff;
}

/// `compared` is asked where there are lines to compare.
template <typename Compared>
FileDiff namedDiff(const QString &nodeId, const FileChange &file, const DiffSides &sides,
                   const Compared &compared)
{
    if (file.before == file.after)
        return {};
    const QString name = nodeId + u'/' + file.path;
    const QString from = file.isNew ? u"/dev/null"_s : sides.before + u'/' + name;
    const QString to = sides.after + u'/' + name;
    if (file.isBinary)
        return {u"Binary files %1 and %2 differ\n"_s.arg(from, to), 0, 0};
    FileDiff diff = compared();
    diff.unified.prepend(u"--- %1\n+++ %2\n"_s.arg(from, to));
    return diff;
}

} // namespace

FileDiff diffOf(const QString &nodeId, const FileChange &file, Passwords passwords,
                const DiffSides &sides)
{
    return namedDiff(nodeId, file, sides, [&] { return comparedOf(file, passwords); });
}

FileDiff NodeDiffs::of(const QString &nodeId, const FileChange &file)
{
    return namedDiff(nodeId, file, {}, [&] {
        Known &known = m_known[file.path];
        if (known.before != file.before || known.after != file.after)
            known = {file.before, file.after, comparedOf(file, m_passwords)};
        return known.diff;
    });
}

} // namespace das
