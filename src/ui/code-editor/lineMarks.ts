import { type Range, StateEffect, StateField, type Text } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import { clamp } from '../../scene/graphics/geometry.ts'

export interface CodeErrorHighlight {
  /** The first line is 1. */
  readonly line: number | null
  /** Shown below the line. The caller must also make the message available to screen readers. */
  readonly inlineMessage?: string
  /** Set for an error that is found while the user types. By default, the cursor moves to the line. */
  readonly keepsCursor?: boolean
}

/** The function that ran in the current step. */
export interface RunningFunctionHighlight {
  readonly from: number
  readonly to: number
  /** Shown beside the function's first line. */
  readonly label: string
  /** The text beside each line that had an effect, by line number. Such a line may be in a helper function. */
  readonly notes: ReadonlyMap<number, string>
}

/** Creates a set of line marks. A mark moves with its line when the user edits the text above it. */
function createLineMarks() {
  const replace = StateEffect.define<Range<Decoration>[]>()
  const field = StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update(marks, { changes, effects }) {
      const effect = effects.find((effect) => effect.is(replace))
      return effect === undefined ? marks.map(changes) : Decoration.set(effect.value, true)
    },
    provide: (field) => EditorView.decorations.from(field),
  })
  const show = (view: EditorView, marks: Range<Decoration>[]) => view.dispatch({ effects: replace.of(marks) })
  return { show, field }
}

const errorMarks = createLineMarks()
const runningMarks = createLineMarks()

/**
 * Returns the closest line that exists. An error such as a missing closing brace can be reported after the last line.
 */
const nearestLine = (doc: Text, line: number) => doc.line(clamp(line, 1, doc.lines))

const markLine = (doc: Text, line: number, attributes: Record<string, string>) =>
  Decoration.line({ attributes }).range(nearestLine(doc, line).from)

/** Marks the line of an error, or removes the mark. */
export function markErrorLine(view: EditorView, error: CodeErrorHighlight | undefined): void {
  if (error?.line == null) return errorMarks.show(view, [])
  const { from, number } = nearestLine(view.state.doc, error.line)
  const attributes = {
    'data-error-line': String(number),
    ...(error.inlineMessage && { 'data-message': error.inlineMessage }),
  }
  errorMarks.show(view, [markLine(view.state.doc, number, attributes)])
  if (!error.keepsCursor) view.dispatch({ selection: { anchor: from }, scrollIntoView: true })
  else if (!view.hasFocus) view.dispatch({ effects: EditorView.scrollIntoView(from, { yMargin: 80 }) })
}

/** Marks the running function, or removes the mark. Scrolls to the function unless the user is typing. */
export function markRunningFunction(view: EditorView, running: RunningFunctionHighlight | undefined): void {
  if (running === undefined) return runningMarks.show(view, [])
  const { doc } = view.state
  const { from, to, label, notes } = running
  const marks = [...notes].map(([line, note]) => markLine(doc, line, { 'data-effect': note }))
  marks.push(markLine(doc, from, { 'data-running-label': label }))
  for (let line = from; line <= to; line++) marks.push(markLine(doc, line, { 'data-running-line': String(line) }))
  runningMarks.show(view, marks)
  if (view.hasFocus) return
  // In a long function, the first line with an effect matters more than the function's name.
  const target = [...notes.keys()].find((line) => line >= from && line <= to) ?? from
  view.dispatch({ effects: EditorView.scrollIntoView(nearestLine(doc, target).from, { yMargin: 80 }) })
}

// Notes beside the code are CSS pseudo-elements, so that the user cannot select, copy or edit them.
const NOTE_STYLE = { float: 'right', padding: '0 6px 0 12px', font: '500 13px / 1.5 var(--font-ui)' }

const lineMarkTheme = EditorView.theme({
  '.cm-line[data-running-line]': { background: 'var(--sunken)', boxShadow: 'inset 3px 0 var(--ink)' },
  '.cm-line[data-effect], .cm-line[data-running-label]': { display: 'flow-root' },
  '.cm-line[data-effect]': { background: 'var(--chg-tint)' },
  '.cm-line[data-effect]::after': { ...NOTE_STYLE, content: 'attr(data-effect)', color: 'var(--chg-ink)' },
  '.cm-line[data-running-label]': { background: 'var(--ink)', color: 'var(--on-ink)' },
  '.cm-line[data-running-label] span': { color: 'inherit' },
  '&.cm-focused .cm-line[data-running-label]': { caretColor: 'var(--on-ink)' },
  '&.cm-focused .cm-line[data-running-label] .cm-matchingBracket': { background: 'var(--ink-3)' },
  '.cm-line[data-running-label]::after': { ...NOTE_STYLE, content: 'attr(data-running-label)', color: 'inherit' },
  '.cm-line[data-error-line]': { background: 'var(--fail-tint)', boxShadow: 'inset 3px 0 var(--fail)' },
  '.cm-line[data-message]::after': {
    content: 'attr(data-message)',
    display: 'block',
    padding: '2px 8px 4px',
    color: 'var(--fail-ink)',
    font: '600 13px / 1.4 var(--font-ui)',
  },
})

export const LINE_HIGHLIGHT_EDITOR_EXTENSIONS = [errorMarks.field, runningMarks.field, lineMarkTheme]
