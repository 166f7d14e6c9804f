import { useId, useState } from 'react'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { builtInScenarioNameOf } from '../../../store/session/openRun.ts'
import { handlePasteIntoListField } from '../../../ui/controls/pasteHandlers.ts'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { createMaxLengthInputValidator } from '../../../ui/controls/TextTooLongWarning.tsx'
import type { ChordRun } from '../typedRun.ts'
import { editChordScenario, useChordRun } from '../typedRun.ts'
import { createStableRingScenario, parseNodeList } from './customRing.ts'
import { IdentifierBitsStepper } from './IdentifierBitsStepper.tsx'
import styles from './RingNodesAndBitsForm.module.css'

/** For a larger ring, the field shows the number of nodes instead of listing them. */
const MAX_LISTED_NODES = 64

/** Text in the Nodes field that has not been applied yet. */
interface Draft {
  readonly text: string
  readonly error?: string
  /**
   * True if the user submitted this text and it was rejected. The text is submitted again when the number of bits, m,
   * changes, because a larger m may make it valid.
   */
  readonly isSubmitted?: true
}

/**
 * Quick settings for the node list and the number of identifier bits, m. Submitting a new list replaces the scenario
 * with a stable ring of those nodes.
 */
export function RingNodesAndBitsForm() {
  const opened = useChordRun()
  // Opening another scenario discards the text that was being typed.
  return opened === undefined ? null : (
    <SecondarySettings>
      <Fields key={builtInScenarioNameOf(opened)} opened={opened} />
    </SecondarySettings>
  )
}

function Fields({ opened: { scenario, frame } }: { opened: ChordRun }) {
  const id = useId()
  const [draft, setDraft] = useState<Draft>()
  const live = liveDhtNodes(frame)
  const isListed = live.length <= MAX_LISTED_NODES
  const current = isListed ? live.join(', ') : ''
  const apply = (bits = scenario.config.bits) => {
    if (draft === undefined) return
    if (draft.text === current) return setDraft(undefined)
    const parsed = parseNodeList(draft.text, bits)
    if ('error' in parsed) return setDraft({ text: draft.text, error: parsed.error, isSubmitted: true })
    setDraft(undefined)
    editChordScenario('the nodes', (old) => createStableRingScenario(old, parsed.nodes), 0)
  }
  return (
    <form
      className={styles.settings}
      onSubmit={(event) => {
        event.preventDefault()
        apply()
      }}
    >
      <label htmlFor={id}>Nodes</label>
      <input
        id={id}
        type="text"
        value={draft?.text ?? current}
        placeholder={isListed ? 'For example 1, 4, 7' : `${formatWithSeparators(live.length)} nodes`}
        title="Type node identifiers and press Enter to replace this run with a stable ring of those nodes"
        autoComplete="off"
        spellCheck={false}
        enterKeyHint="go"
        onInput={createMaxLengthInputValidator(5000)}
        onPaste={handlePasteIntoListField}
        aria-invalid={draft?.error !== undefined}
        aria-describedby={`${id}-error`}
        // The error stays while the user types, so that the controls below do not move under the pointer.
        onChange={({ target }) => setDraft({ text: target.value, error: draft?.error })}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || draft === undefined) return
          // This press discards only the typed text, and not the settings around the field.
          event.preventDefault()
          setDraft(undefined)
        }}
      />
      <IdentifierBitsStepper scenario={scenario} onChanged={(bits) => draft?.isSubmitted && apply(bits)} />
      <p id={`${id}-error`} className={styles.error} role="alert">
        {draft?.error}
      </p>
    </form>
  )
}
