import { Highlighter } from 'lucide-react'
import { useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { isQuestionKind } from '../../../../engine/lecture/lectureKeyStep.ts'
import { splitBoldPhrases } from '../../../../narration/story/formulaMarkup.ts'
import { findSubjectsOfHeadline } from '../../../../narration/story/subjectsOfHeadline.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { TextTooLongWarning } from '../../../../ui/controls/TextTooLongWarning.tsx'
import { useHasFormulas } from '../../../../ui/formula/TextWithFormulas.tsx'
import { editKeyStep } from '../editorStore.ts'
import { MAX_HEADLINE_LENGTH, rewordKeyStep, toggleHeadlineHighlight } from '../model/headlineMarkup.ts'
import type { DraftKeyStep } from '../model/lectureDraft.ts'
import styles from './EditorForm.module.css'
import { FormulaErrors } from './FormulaErrors.tsx'

/**
 * The field for a key step's headline. A text area cannot highlight words, so a copy of the text behind it does that.
 */
export function HeadlineField({ keyStep, lab = '' }: { keyStep: DraftKeyStep; lab: string | undefined }) {
  const id = useId()
  const hasFormulas = useHasFormulas()
  const input = useRef<HTMLTextAreaElement>(null)
  const { claim, originalClaim } = keyStep
  // Half-typed names must not accumulate, so each edit starts from the key step as it was opened.
  const [opened, setOpened] = useState(keyStep)
  const named = findSubjectsOfHeadline(lab, claim)
  const unnamed = Object.entries((named && keyStep.subjects) ?? {}).flatMap(([kind, items]) =>
    named && kind in named ? [] : items,
  )
  const clearUnnamed = () => {
    editKeyStep(keyStep.id, { subjects: named })
    setOpened({ ...keyStep, subjects: named })
  }
  const setHeadline = (text: string, typedField?: string) =>
    text !== claim && editKeyStep(keyStep.id, rewordKeyStep(lab, opened, text), typedField)
  const toggleHighlight = () => {
    const { selectionStart = 0, selectionEnd = 0 } = input.current ?? {}
    const { text, start, end } = toggleHeadlineHighlight(claim, selectionStart, selectionEnd)
    // A new text moves the cursor to the end, where the next click would highlight the last word.
    flushSync(() => setHeadline(text))
    input.current?.focus()
    input.current?.setSelectionRange(start, end)
  }
  return (
    <div className={styles.field}>
      <label htmlFor={id}>Headline</label>
      <small id={`${id}-hint`}>*asterisks* mark a highlight</small>
      <div className={styles.headline}>
        <p aria-hidden="true">
          {splitBoldPhrases(claim, hasFormulas).map((part, i) =>
            i % 2 === 1 ? <mark key={i}>{`*${part}*`}</mark> : part,
          )}{' '}
        </p>
        <textarea
          ref={input}
          id={id}
          data-headline
          placeholder={isQuestionKind(keyStep.kind) ? 'Your question' : undefined}
          aria-describedby={`${id}-hint`}
          value={claim}
          aria-invalid={claim.length > MAX_HEADLINE_LENGTH}
          onChange={({ target }) => setHeadline(target.value.replaceAll('\n', ' '), id)}
        />
        <div className={styles.headlineButtons}>
          <Button weight="quiet" title="Add or remove the highlight of the selected words" onClick={toggleHighlight}>
            <Highlighter size={15} />
            Highlight
          </Button>
          <Button
            weight="quiet"
            title="Restore the original headline"
            aria-disabled={claim === originalClaim}
            onClick={() => setHeadline(originalClaim)}
          >
            Reset
          </Button>
        </div>
      </div>
      {unnamed.length > 0 && (
        <p className={styles.keptSubjects}>
          The figure still emphasizes: {unnamed.join(', ')}.{' '}
          <Button weight="quiet" onClick={clearUnnamed}>
            Remove emphasis
          </Button>
        </p>
      )}
      <FormulaErrors text={claim} />
      <TextTooLongWarning text={claim} maxLength={MAX_HEADLINE_LENGTH} />
    </div>
  )
}
