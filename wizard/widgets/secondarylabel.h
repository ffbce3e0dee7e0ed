#pragma once

#include <QHash>
#include <QLabel>

namespace das {

/// Explanations, hints, counts: a wrapped label in the secondary colour, which follows the palette.
class SecondaryLabel : public QLabel {
    Q_OBJECT

public:
    explicit SecondaryLabel(const QString &text = {}, QWidget *parent = nullptr);

    /// Otherwise it has the colour of plain text.
    void setSecondary(bool on);
    /// Size relative to the application's font: 0.9 for counts and durations.
    void setScale(qreal scale);

    /// Remembers what it said: layouts ask many times, and each answer breaks the text into lines.
    int heightForWidth(int width) const override;

protected:
    void changeEvent(QEvent *event) override;

private:
    void applyColour();

    /// The properties that the cached heights depend on.
    struct MeasuredContent {
        QString text;
        QFont font;
        QMargins margins;

        bool operator==(const MeasuredContent &) const = default;
    };

    bool m_isSecondary = true;
    mutable MeasuredContent m_measured;
    mutable QHash<int, int> m_heights; ///< of what was measured, by width
};

} // namespace das
