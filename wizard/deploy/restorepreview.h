#pragma once

#include "deploy/backupsmodel.h"

class QDialog;
class QWidget;

namespace das {

/// What going back would change in each file of the homes; passwords are masked.
QDialog *newRestorePreview(const QList<BackupHome> &homes, QWidget *parent);

} // namespace das
