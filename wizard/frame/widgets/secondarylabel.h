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
    void setUsesSecondaryColour(bool enabled);
    /// Sets the font size relative to the application's font, such as 0.9 for counts and durations.
    void setFontScale(qreal scale);

    /// Returns the height of the wrapped text. Results are cached, because layouts call this
    /// function often and wrapping is slow.
    int heightForWidth(int width) const override;

protected:
    void changeEvent(QEvent *event) override;

private:
    void applyColour();

    /// The text, font and margins for which the cached label heights were computed.
    struct HeightCacheKey {
        QString text;
        QFont font;
        QMargins margins;

        bool operator==(const HeightCacheKey &) const = default;
    };

    bool m_usesSecondaryColour = true;
    mutable HeightCacheKey m_cachedHeightInputs;
    mutable QHash<int, int> m_heightByWidthCache; ///< The label's height, keyed by width.
};

} // namespace das
