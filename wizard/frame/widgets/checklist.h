#pragma once

#include "base/plan/issue.h"
#include "frame/widgets/chiprow.h"

#include <QWidget>

#include <functional>

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace das {

class SecondaryLabel;

/// A button in a row of a CheckList.
struct CheckAction {
    QString text;
    QString objectName;
    std::function<void()> trigger;
    bool isLink = false; ///< True for a link even where the row would have a button.
};

/// One result in a CheckList.
struct CheckRow {
    /// Identifies the row within its list, and is the object name of its widget.
    QString id;
    State state = State::NotChecked;
    /// The observed result, as one short sentence without a full stop.
    QString title;
    /// The consequence or the remedy, in whole sentences.
    QString detail = {};
    /// The first action of a warning or an error is a button, and all other actions are links.
    QList<CheckAction> actions = {};
    /// An input widget to show below the text, such as a password field. The list becomes its
    /// parent, and hides it while no row refers to it.
    QWidget *field = nullptr;
    /// The name of an icon in resources/icons that replaces the icon of the state.
    QString icon = {};
    /// The files or nodes that the row concerns, which are shown beside the text.
    QList<Chip> chips = {};
    bool isOfService = false;   ///< True if the row shows the connection test of a service.
    bool hasChipsBelow = false; ///< True to give the chips a line of their own below the text.

    bool isProblem() const { return state == State::Warning || state == State::Error; }
};

/// Returns the row as a screen reader reads it. The words replace the icon.
QString spokenText(const CheckRow &row);

/// Lists results, each with an icon and its buttons. Warnings and errors have a coloured
/// background. The list is one tab stop, at which a screen reader reads all of its rows.
class CheckList : public QWidget {
    Q_OBJECT

public:
    enum class Appearance : quint8 {
        Narrow, ///< The buttons of a row are below its text.
        Wide,   ///< The buttons of a row are beside its text.
        /// The list is wide, and has a frame and lines between its rows. The rows that have the
        /// state NotChecked and no icon are steps that remain to be done, and are numbered.
        Framed,
        /// The list is framed, and the field of a row is beside its text. Each action that is no
        /// link is a button.
        Form,
    };

    CheckList(const QString &objectName, const QString &accessibleName,
              Appearance appearance = Appearance::Narrow);

    /// Shows `rows` in their order. A row whose ID was already shown keeps its widgets, so that an
    /// arriving result takes neither the focus nor a click from the user.
    void setRows(const QList<CheckRow> &rows);
    const QList<CheckRow> &rows() const { return m_rows; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    class RowWidget;

    bool isFramed() const { return m_appearance >= Appearance::Framed; }

    Appearance m_appearance;
    QList<CheckRow> m_rows;
    QHash<QString, RowWidget *> m_rowWidgets; ///< The widget of each row, by the row's ID.
    QVBoxLayout *m_layout;
};

/// The grey panel that is reserved for results: a heading, a CheckList, and a last line with the
/// time of the results and a button that renews them.
class CheckPanel : public QWidget {
    Q_OBJECT

public:
    /// Selects what the panel does if its rows need more room than it has.
    enum class Overflow : quint8 { Scrolls, Grows };

    /// The panel takes ownership of `button`. Its list has the object name `objectName`.
    CheckPanel(const QString &title, const QString &objectName, QPushButton *button,
               Overflow overflow = Overflow::Scrolls);

    CheckList *list() const { return m_list; }
    void setHeading(const QString &text);
    /// Sets the text beside the button, such as "Tested at 10:31".
    void setStatus(const QString &text);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QLabel *m_heading;
    CheckList *m_list;
    SecondaryLabel *m_statusLabel;
};

} // namespace das
