#pragma once

#include <QHash>
#include <QLabel>

namespace das {

/// A word-wrapped label in the secondary text colour, for explanations, hints and counts. The
/// colour follows palette changes.
class SecondaryLabel : public QLabel {
    Q_OBJECT

public:
    explicit SecondaryLabel(const QString &text = {}, QWidget *parent = nullptr);

    /// Sets whether the label uses the secondary colour (the default) or the normal text colour.
    void setSecondary(bool on);
    /// Sets the font size relative to the application's font, such as 0.9 for counts and durations.
    void setScale(qreal scale);

    /// Caches its results, because layouts call it often and each call wraps the whole text.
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
    mutable MeasuredContent m_heightCacheKey;
    mutable QHash<int, int> m_heightCache; ///< The label's height, keyed by width.
};

} // namespace das
