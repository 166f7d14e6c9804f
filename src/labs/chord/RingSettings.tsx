import { useId, useState } from 'react'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { Id } from '../../protocols/dht/identifiers.ts'
import { editScenario } from '../../store/editScenario.ts'
import type { Opened } from '../../store/opened.ts'
import { useSession } from '../../store/session.ts'
import { BitsStepper } from './BitsStepper.tsx'
import { parseNodeList, stableRing } from './ownRing.ts'
import { ascending } from './picture/ground.ts'
import styles from './RingSettings.module.css'

/** A larger ring shows its number of nodes instead of their list. */
const MAX_LISTED = 64

/** The node list and m. A new list replaces the scenario with a stable ring of those nodes. */
export function RingSettings() {
  const opened = useSession((session) => session.opened)
  // Opening another scenario discards the text that was being typed.
  const builtIn = opened?.source.builtIn ?? opened?.scenario.basedOn
  return opened === undefined ? null : <Fields key={builtIn} opened={opened} />
}

function Fields({ opened: { scenario, frame } }: { opened: Opened }) {
  const id = useId()
  const [draft, setDraft] = useState<{ readonly text: string; readonly error?: string }>()
  const live = (frame.addresses as readonly Id[]).filter((node) => frame.status(node) === 'up')
  const isListed = live.length <= MAX_LISTED
  const current = isListed ? ascending(live).join(', ') : ''
  const apply = (bits = (scenario.config as ChordConfig).bits) => {
    if (draft === undefined) return
    if (draft.text === current) return setDraft(undefined)
    const parsed = parseNodeList(draft.text, bits)
    if ('error' in parsed) return setDraft({ text: draft.text, error: parsed.error })
    setDraft(undefined)
    editScenario('the nodes', (old) => stableRing(old, parsed.nodes), 0)
  }
  return (
    <div className={styles.settings}>
      <label htmlFor={id}>Nodes</label>
      <input
        id={id}
        type="text"
        value={draft?.text ?? current}
        placeholder={isListed ? 'For example 1, 4, 7' : `${live.length.toLocaleString('en')} nodes`}
        title="Type node identifiers and press Enter to replace this run with a stable ring of those nodes"
        autoComplete="off"
        spellCheck={false}
        enterKeyHint="go"
        maxLength={5000}
        aria-invalid={draft?.error !== undefined}
        aria-describedby={`${id}-error`}
        // The error stays while the user types, so that the controls below do not move under the pointer.
        onChange={({ target }) => setDraft({ ...draft, text: target.value })}
        onBlur={() => apply()}
        onKeyDown={({ key }) => {
          if (key === 'Enter') apply()
          if (key === 'Escape') setDraft(undefined)
        }}
      />
      <BitsStepper scenario={scenario} onChanged={apply} />
      <p id={`${id}-error`} className={styles.error} role="alert">
        {draft?.error}
      </p>
    </div>
  )
}
