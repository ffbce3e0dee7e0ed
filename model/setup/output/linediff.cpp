#include "setup/output/linediff.h"

#include "base/document/secretvalues.h"
#include "base/document/sourcetext.h"
#include "base/support/recentresults.h"

#include <QSet>

#include <dtl/dtl.hpp>

#include <algorithm>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

namespace das {

namespace {

constexpr int kContextLines = 3;
// If the differing region has more lines than this, the diff shows the whole region as replaced
// instead of comparing line by line, which would be slow.
constexpr size_t kMaxDetailedDiffLines = 20000;

/// A decoded file, split into lines.
struct DecodedFile {
    explicit DecodedFile(const QByteArray &bytes) : text(textOfFile(bytes))
    {
        for (qsizetype lineStart = 0; lineStart < text.size();) {
            const qsizetype newlineIndex = text.indexOf(u'\n', lineStart);
            const qsizetype end = newlineIndex < 0 ? text.size() : newlineIndex + 1;
            lines.push_back(QStringView(text).sliced(lineStart, end - lineStart));
            lineStart = end;
        }
    }
    Q_DISABLE_COPY_MOVE(DecodedFile)

    /// Returns true if the 1-based `line` is the last line and has no line break.
    bool lacksFinalNewline(qsizetype line) const
    {
        return line > 0 && line == std::ssize(lines) && !lines.back().endsWith(u'\n');
    }

    QString text;
    /// Each line includes its "\n", so a missing final line break counts as a difference.
    std::vector<QStringView> lines;
};

/// The lines of a file that also occur in the file's other version. Only these lines need to be
/// compared, because every other line is certainly an addition or a removal.
struct CommonLines {
    /// An ID for each line. Equal lines have equal IDs.
    std::vector<int> lineContentIds;
    /// The position of each line in its file, counted from the first line that differs between the
    /// two versions. That line has position 0.
    std::vector<size_t> linePositions;

    void appendLine(int lineContentId, size_t lineIndex)
    {
        lineContentIds.push_back(lineContentId);
        linePositions.push_back(lineIndex);
    }
};

/// The lines that the old and the new text have in common, with their positions in each text.
struct CommonLinesOfBothVersions {
    CommonLines before;
    CommonLines after;
};

CommonLinesOfBothVersions findCommonLines(std::span<const QStringView> oldLines,
                                          std::span<const QStringView> newLines)
{
    const auto hashLine = [](QStringView line) { return qHash(line); };
    std::unordered_map<QStringView, int, decltype(hashLine)> idByLine(oldLines.size(), hashLine);
    for (const QStringView line : oldLines)
        idByLine.try_emplace(line, int(idByLine.size()));
    std::vector<bool> isInBothVersions(idByLine.size());
    CommonLinesOfBothVersions commonLines;
    for (size_t j = 0; j < newLines.size(); ++j) {
        if (const auto lineIdEntry = idByLine.find(newLines[j]); lineIdEntry != idByLine.end()) {
            commonLines.after.appendLine(lineIdEntry->second, j);
            isInBothVersions[size_t(lineIdEntry->second)] = true;
        }
    }
    for (size_t i = 0; i < oldLines.size(); ++i) {
        if (const int lineContentId = idByLine.at(oldLines[i]);
            isInBothVersions[size_t(lineContentId)])
            commonLines.before.appendLine(lineContentId, i);
    }
    return commonLines;
}

/// The numbers of lines that are equal at the start and at the end of two texts.
struct IdenticalLineCounts {
    size_t leadingIdenticalLineCount = 0;
    size_t trailingIdenticalLineCount = 0;
};

/// Counts the identical lines at the start and at the end of two files, so that the diff can skip
/// them.
///
/// Up to eight identical lines after the last difference are not counted. They may be the closing
/// tags of a newly inserted XML block, and the diff should show that block as a whole.
IdenticalLineCounts countIdenticalLinesAtEnds(const DecodedFile &before, const DecodedFile &after)
{
    constexpr size_t kMaxClosingTagLines = 8;
    const size_t shorterFileLineCount = std::min(before.lines.size(), after.lines.size());
    const auto firstMismatchIndex =
        std::ranges::mismatch(before.lines, after.lines).in1 - before.lines.begin();
    const auto leadingIdenticalLineCount = static_cast<size_t>(firstMismatchIndex);
    size_t trailingIdenticalLineCount = 0;
    while (trailingIdenticalLineCount < shorterFileLineCount - leadingIdenticalLineCount &&
           before.lines[before.lines.size() - 1 - trailingIdenticalLineCount] ==
               after.lines[after.lines.size() - 1 - trailingIdenticalLineCount])
        ++trailingIdenticalLineCount;
    return {leadingIdenticalLineCount, trailingIdenticalLineCount > kMaxClosingTagLines
                                           ? trailingIdenticalLineCount - kMaxClosingTagLines
                                           : 0};
}

/// The role of a line in a unified diff: unchanged, only in the old text, or only in the new text.
enum class LineKind : quint8 { Context, Removed, Added };

struct ComparedLine {
    LineKind kind = LineKind::Context;
    /// The 1-based line number in the old text, or 0 for an added line.
    int before = 0;
    /// The 1-based line number in the new text, or 0 for a removed line.
    int after = 0;
};

/// Compares two files, and returns the lines from the first to the last difference, plus up to
/// kContextLines unchanged lines before and after them.
std::vector<ComparedLine> comparedLines(const DecodedFile &before, const DecodedFile &after)
{
    const IdenticalLineCounts identicalLineCounts = countIdenticalLinesAtEnds(before, after);
    const size_t leadingIdenticalLineCount = identicalLineCounts.leadingIdenticalLineCount;
    const size_t trailingIdenticalLineCount = identicalLineCounts.trailingIdenticalLineCount;
    const std::span oldLines =
        std::span(before.lines)
            .subspan(leadingIdenticalLineCount,
                     before.lines.size() - leadingIdenticalLineCount - trailingIdenticalLineCount);
    const std::span newLines =
        std::span(after.lines)
            .subspan(leadingIdenticalLineCount,
                     after.lines.size() - leadingIdenticalLineCount - trailingIdenticalLineCount);
    std::vector<ComparedLine> lines;
    const auto appendDiffLine = [&](LineKind kind, size_t i, size_t j) {
        lines.push_back({kind, kind == LineKind::Added ? 0 : int(i) + 1,
                         kind == LineKind::Removed ? 0 : int(j) + 1});
    };
    for (size_t contextIndex =
             leadingIdenticalLineCount - std::min<size_t>(leadingIdenticalLineCount, kContextLines);
         contextIndex < leadingIdenticalLineCount; ++contextIndex)
        appendDiffLine(LineKind::Context, contextIndex, contextIndex);
    size_t i = 0;
    size_t j = 0;
    const auto appendChangedLinesUpTo = [&](size_t oldEnd, size_t newEnd) {
        for (; i < oldEnd; ++i)
            appendDiffLine(LineKind::Removed, leadingIdenticalLineCount + i, 0);
        for (; j < newEnd; ++j)
            appendDiffLine(LineKind::Added, 0, leadingIdenticalLineCount + j);
    };
    if (oldLines.size() + newLines.size() <= kMaxDetailedDiffLines) {
        const auto [oldCommonLines, newCommonLines] = findCommonLines(oldLines, newLines);
        dtl::Diff<int, std::vector<int>> diff(oldCommonLines.lineContentIds,
                                              newCommonLines.lineContentIds);
        diff.compose();
        // The diff library dtl reports wrong line positions for long diffs, so this loop counts the
        // positions itself.
        size_t oldCommonLineIndex = 0;
        size_t newCommonLineIndex = 0;
        for (const auto &[lineContentId, diffStep] : diff.getSes().getSequence()) {
            if (diffStep.type == dtl::SES_DELETE) {
                ++oldCommonLineIndex;
            } else if (diffStep.type == dtl::SES_ADD) {
                ++newCommonLineIndex;
            } else {
                appendChangedLinesUpTo(oldCommonLines.linePositions[oldCommonLineIndex++],
                                       newCommonLines.linePositions[newCommonLineIndex++]);
                appendDiffLine(LineKind::Context, leadingIdenticalLineCount + i++,
                               leadingIdenticalLineCount + j++);
            }
        }
    }
    appendChangedLinesUpTo(oldLines.size(), newLines.size());
    for (size_t contextIndex = 0;
         contextIndex < std::min<size_t>(trailingIdenticalLineCount, kContextLines); ++contextIndex)
        appendDiffLine(LineKind::Context,
                       before.lines.size() - trailingIdenticalLineCount + contextIndex,
                       after.lines.size() - trailingIdenticalLineCount + contextIndex);
    return lines;
}

/// Returns for each of `lines` whether the diff shows it. That is so for a changed line, and for up
/// to kContextLines lines on each side, as far as `fileOfPack` has them too.
std::vector<bool> findShownLines(std::span<const ComparedLine> lines, const DecodedFile &after,
                                 const DecodedFile &fileOfPack)
{
    QSet<QStringView> linesOfPack;
    for (const QStringView line : fileOfPack.lines)
        linesOfPack.insert(line.trimmed());
    const auto isContextOfPack = [&](size_t i) {
        return lines[i].kind == LineKind::Context &&
               linesOfPack.contains(after.lines[size_t(lines[i].after) - 1].trimmed());
    };
    std::vector<bool> isShown(lines.size());
    for (size_t i = 0; i < lines.size(); ++i) {
        if (lines[i].kind == LineKind::Context)
            continue;
        isShown[i] = true;
        for (size_t distance = 1;
             distance <= std::min<size_t>(i, kContextLines) && isContextOfPack(i - distance);
             ++distance)
            isShown[i - distance] = true;
        for (size_t next = i + 1;
             next < std::min(lines.size(), i + 1 + kContextLines) && isContextOfPack(next); ++next)
            isShown[next] = true;
    }
    return isShown;
}

/// Groups the consecutive shown lines into the hunks of a unified diff.
std::vector<std::span<const ComparedLine>> splitIntoHunks(std::span<const ComparedLine> lines,
                                                          const std::vector<bool> &isShown)
{
    std::vector<std::span<const ComparedLine>> hunks;
    for (size_t i = 0; i < lines.size(); ++i) {
        if (isShown[i] && i > 0 && isShown[i - 1])
            hunks.back() = {hunks.back().data(), hunks.back().size() + 1};
        else if (isShown[i])
            hunks.push_back(lines.subspan(i, 1));
    }
    return hunks;
}

/// Iterates over the old or the new lines of a hunk, with passwords masked if requested.
class HunkLineReader {
public:
    HunkLineReader(std::span<const ComparedLine> hunk, const ComparedLine &precedingLine,
                   const DecodedFile &file, int ComparedLine::*lineNumberMember,
                   PasswordVisibility passwordVisibility)
        : m_firstLineNumber(precedingLine.*
                            lineNumberMember) // An empty range names the line before it.
    {
        const auto hasLineNumber = [lineNumberMember](const ComparedLine &line) {
            return line.*lineNumberMember > 0;
        };
        m_lineCount = static_cast<int>(std::ranges::count_if(hunk, hasLineNumber));
        if (m_lineCount == 0)
            return;
        m_firstLineNumber = (*std::ranges::find_if(hunk, hasLineNumber)).*lineNumberMember;
        const QStringView firstHunkLine = file.lines[size_t(m_firstLineNumber) - 1];
        const QStringView lastHunkLine = file.lines[size_t(m_firstLineNumber + m_lineCount) - 2];
        const qsizetype beginOffset = firstHunkLine.data() - file.text.constData();
        const qsizetype endOffset =
            lastHunkLine.data() + lastHunkLine.size() - file.text.constData();
        m_text = passwordVisibility == PasswordVisibility::Shown
                     ? file.text.sliced(beginOffset, endOffset - beginOffset)
                     : withPasswordsMasked(file.text, beginOffset, endOffset);
    }

    /// Returns the next line without its line break.
    QStringView readLine()
    {
        const qsizetype newlineIndex = m_text.indexOf(u'\n', m_position);
        const qsizetype begin = m_position;
        m_position = newlineIndex < 0 ? m_text.size() + 1 : newlineIndex + 1;
        return QStringView(m_text).sliced(begin, m_position - 1 - begin);
    }

    qsizetype size() const { return m_text.size(); }
    /// Returns the first line number and the line count for the hunk header, such as "12,3".
    QString formatHunkRange() const
    {
        return m_lineCount == 1 ? QString::number(m_firstLineNumber)
                                : u"%1,%2"_s.arg(m_firstLineNumber).arg(m_lineCount);
    }

private:
    int m_firstLineNumber = 0;
    int m_lineCount = 0;
    QString m_text;
    qsizetype m_position = 0;
};

void addHunk(FileDiff &diff, std::span<const ComparedLine> hunk, const ComparedLine &precedingLine,
             const DecodedFile &before, const DecodedFile &after,
             PasswordVisibility passwordVisibility)
{
    HunkLineReader oldLineReader(hunk, precedingLine, before, &ComparedLine::before,
                                 passwordVisibility);
    HunkLineReader newLineReader(hunk, precedingLine, after, &ComparedLine::after,
                                 passwordVisibility);
    QString &text = diff.unified;
    text +=
        u"@@ -%1 +%2 @@\n"_s.arg(oldLineReader.formatHunkRange(), newLineReader.formatHunkRange());
    text.reserve(text.size() + oldLineReader.size() + newLineReader.size() + std::ssize(hunk));
    for (const ComparedLine &line : hunk) {
        const QStringView oldLineText = line.before > 0 ? oldLineReader.readLine() : QStringView();
        diff.addedLineCount += line.kind == LineKind::Added ? 1 : 0;
        diff.removedLineCount += line.kind == LineKind::Removed ? 1 : 0;
        text += line.kind == LineKind::Context ? u' ' : line.kind == LineKind::Added ? u'+' : u'-';
        text += line.after > 0 ? newLineReader.readLine()
                               : oldLineText; // Only a removed line is taken from the old text.
        text += u'\n';
        if (before.lacksFinalNewline(line.before) || after.lacksFinalNewline(line.after))
            text += u"\\ No newline at end of file\n"_s;
    }
}

/// Returns the hunks of the diff, without the "---" and "+++" header lines.
FileDiff computeDiffHunks(const QByteArray &before, const QByteArray &after,
                          const QByteArray &bytesInPack, PasswordVisibility passwordVisibility)
{
    const DecodedFile oldFile(before);
    const DecodedFile newFile(after);
    FileDiff diff;
    const std::vector<ComparedLine> lines = comparedLines(oldFile, newFile);
    for (const std::span<const ComparedLine> hunk :
         splitIntoHunks(lines, findShownLines(lines, newFile, DecodedFile(bytesInPack)))) {
        const ComparedLine precedingLine =
            hunk.data() == lines.data() ? ComparedLine() : *std::prev(hunk.data());
        addHunk(diff, hunk, precedingLine, oldFile, newFile, passwordVisibility);
    }
    return diff;
}

/// Names a copied file, and shows its edited lines without their context. The other lines are the
/// peer's, and can have secrets that no name reveals, such as the path of a webhook.
FileDiff diffOfCopiedFile(const QString &nodeId, const FileChange &file, const FileOfPeer &copied,
                          PasswordVisibility passwordVisibility)
{
    FileDiff diff = computeDiffHunks(copied.bytes, file.after, {}, passwordVisibility);
    if (!diff.unified.isEmpty())
        diff.unified.prepend(u"--- a/%1/%3\n+++ b/%2/%3\n"_s.arg(copied.peerId, nodeId, file.path));
    diff.unified.prepend(u"Copied from %1: %2/%3\n"_s.arg(copied.peerId, nodeId, file.path));
    return diff;
}

} // namespace

FileDiff unifiedDiff(const QString &nodeId, const FileChange &file,
                     PasswordVisibility passwordVisibility)
{
    if (file.before == file.after)
        return {};
    if (file.copiedFile)
        return diffOfCopiedFile(nodeId, file, *file.copiedFile, passwordVisibility);
    const QString displayPath = nodeId + u'/' + file.path;
    const QString oldPathInHeader = file.isNew ? u"/dev/null"_s : u"a/"_s + displayPath;
    const QString newPathInHeader = u"b/"_s + displayPath;
    if (file.isBinary)
        return {u"Binary files %1 and %2 differ\n"_s.arg(oldPathInHeader, newPathInHeader), 0, 0};
    static RecentResults<ByteArrays, FileDiff> diffs(3 * kCapacityForNodeFiles);
    FileDiff diff = diffs.resultFor(
        {{file.before, file.after, file.bytesInPack, QByteArray::number(int(passwordVisibility))}},
        [&](const ByteArrays & /*key*/) {
            return computeDiffHunks(file.before, file.after, file.bytesInPack, passwordVisibility);
        });
    diff.unified.prepend(u"--- %1\n+++ %2\n"_s.arg(oldPathInHeader, newPathInHeader));
    return diff;
}

} // namespace das
