#pragma once

#include <QScrollArea>

namespace das {

/// A scroll area that is as tall as its content and scrolls only if there is not enough space.
class ContentArea : public QScrollArea {
    Q_OBJECT

public:
    explicit ContentArea(QWidget *content, QWidget *parent = nullptr);
    /// Takes ownership of `content` and deletes the previous content.
    void setContent(QWidget *content);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;
};

} // namespace das
