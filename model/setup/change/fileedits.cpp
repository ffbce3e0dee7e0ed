#include "setup/change/fileedits.h"

#include <algorithm>

namespace das {

QList<FileEdits> collectEditsPerFile(const ProductProfile &profile,
                                     const TemplateVariables &templateVariables)
{
    QList<FileEdits> files;
    for (const FileEditRules &file : profile.files) {
        if (!templateVariables.satisfies(file.condition))
            continue;
        const auto editsForSameFile = std::ranges::find(files, file.path, &FileEdits::path);
        if (editsForSameFile == files.end())
            files.append({file.path, file.kind, file.optional,
                          expandEditRules(file, templateVariables), file.isCreatedIfMissing});
        else
            editsForSameFile->ops.append(expandEditRules(file, templateVariables));
    }
    return files;
}

} // namespace das
