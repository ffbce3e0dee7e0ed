#pragma once

#include "base/plan/clusterplan.h"

#include <QWidget>

namespace das {

/// A small diagram that illustrates a deployment pattern, with one box for each node.
class PatternPicture : public QWidget {
    Q_OBJECT

public:
    explicit PatternPicture(Pattern pattern);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Pattern m_pattern;
};

} // namespace das
