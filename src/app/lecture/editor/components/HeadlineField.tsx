import { Highlighter } from 'lucide-react'
import { useId, useRef } from 'react'
import { HEADLINE_HIGHLIGHT_MARKUP_REGEX } from '../../../../narration/story/keyStepClaims.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { TextTooLongWarning } from '../../../../ui/controls/TextTooLongWarning.tsx'
import { editDraft } from '../editorStore.ts'
import { updateDraftKeyStep } from '../model/draftEdits.ts'
import { MAX_HEADLINE_LENGTH, toggleHeadlineHighlight } from '../model/headlineMarkup.ts'
import type { DraftKeyStep } from '../model/lectureDraft.ts'
import styles from './EditorForm.module.css'

/**
 * The field for a key step's headline. A text area cannot highlight words, so a copy of the text behind it does that.
 */
export function HeadlineField({ keyStep }: { keyStep: DraftKeyStep }) {
  const id = useId()
  const input = useRef<HTMLTextAreaElement>(null)
  const { claim, originalClaim } = keyStep
  const setHeadline = (text: string, typedField?: string) =>
    text !== claim && editDraft((draft) => updateDraftKeyStep(draft, keyStep.id, { claim: text }), { typedField })
  const toggleHighlight = () => {
    const { selectionStart = 0, selectionEnd = 0 } = input.current ?? {}
    setHeadline(toggleHeadlineHighlight(claim, selectionStart, selectionEnd))
    input.current?.focus()
  }
  return (
    <div className={styles.field}>
      <label htmlFor={id}>Headline</label>
      <small id={`${id}-hint`}>*asterisks* mark a highlight</small>
      <div className={styles.headline}>
        <p aria-hidden="true">
          {claim
            .split(HEADLINE_HIGHLIGHT_MARKUP_REGEX)
            .map((part, i) => (i % 2 === 1 ? <mark key={i}>{part}</mark> : part))}{' '}
        </p>
        <textarea
          ref={input}
          id={id}
          data-headline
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
      <TextTooLongWarning text={claim} maxLength={MAX_HEADLINE_LENGTH} />
    </div>
  )
}
