import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { javascript } from '@codemirror/lang-javascript'
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language'
import { StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'

const editorTheme = EditorView.theme({
  '&': { border: '1px solid var(--line-2)', borderRadius: 'var(--r2)', background: 'var(--paper)' },
  '&.cm-focused': { outline: '2px solid var(--ink)', outlineOffset: '1px' },
  // A ligature would hide which keys to press for `=>` or `!==`.
  '.cm-scroller': { font: '400 14px / 1.5 var(--font-code)', fontVariantLigatures: 'none' },
  '.cm-content': { caretColor: 'var(--ink)', color: 'var(--ink)', padding: '6px 0' },
  '.cm-gutters': { border: 'none', background: 'none', color: 'var(--ink-3)' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--line)' },
  '.cm-line[data-error-line]': { background: 'var(--fail-tint)', boxShadow: 'inset 3px 0 var(--fail)' },
})

const setErrorLine = StateEffect.define<number | undefined>()

/** The mark of the line with an error. It moves with its line when the user edits the text above it. */
const errorLineMark = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { changes, effects, newDoc }) {
    const effect = effects.find((effect) => effect.is(setErrorLine))
    if (effect === undefined) return marks.map(changes)
    if (effect.value === undefined) return Decoration.none
    // An error such as a missing closing brace can be reported after the last line.
    const { from, number } = newDoc.line(Math.min(Math.max(effect.value, 1), newDoc.lines))
    return Decoration.set(Decoration.line({ attributes: { 'data-error-line': String(number) } }).range(from))
  },
  provide: (field) => EditorView.decorations.from(field),
})

/** Marks a line (the first is 1) and puts the cursor there. Removes the mark if `line` is undefined. */
export function markErrorLine(view: EditorView, line: number | undefined): void {
  view.dispatch({ effects: setErrorLine.of(line) })
  const { value, from } = view.state.field(errorLineMark).iter()
  if (value !== null) view.dispatch({ selection: { anchor: from }, scrollIntoView: true })
}

const syntaxColors = HighlightStyle.define([
  { tag: tags.comment, color: 'var(--ink-3)', fontStyle: 'italic' },
  { tag: [tags.keyword, tags.definitionKeyword, tags.controlKeyword], fontWeight: '700' },
  { tag: [tags.string, tags.regexp, tags.number, tags.bool], color: 'var(--key-ink)' },
])

/**
 * Creates a JavaScript editor inside `host`. The Tab key moves the focus out of the editor, as in any other field.
 *
 * The editor is placed in a shadow root because of the Content Security Policy. Outside a shadow root, CodeMirror would
 * insert a style element, which the policy forbids.
 */
export function createJavaScriptEditor(
  host: HTMLElement,
  label: string,
  text: string,
  onChange: (text: string) => void,
): EditorView {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
  return new EditorView({
    doc: text,
    parent: root,
    root,
    extensions: [
      lineNumbers(),
      EditorView.lineWrapping,
      errorLineMark,
      history(),
      indentOnInput(),
      bracketMatching(),
      javascript(),
      syntaxHighlighting(syntaxColors),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': label }),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) onChange(update.state.doc.toString())
      }),
      editorTheme,
    ],
  })
}
