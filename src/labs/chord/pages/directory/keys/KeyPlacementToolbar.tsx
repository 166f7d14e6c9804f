import { Minus, Plus } from 'lucide-react'
import { useState } from 'react'
import { parsePastedInteger } from '../../../../../engine/text/pastedList.ts'
import {
  canApplyMembershipChange,
  DIRECTORY_KEY_COUNT_LIMITS,
  DIRECTORY_PAGE_ID_SPACE_SIZE,
  type KeyPlacementSectionState,
  MAX_KEY_PLACEMENT_RANDOM_SEED,
  nodesAfterJoinsAndLeaves,
  type RingMembershipChange,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import { pickRandomMembershipChange } from '../../../../../page-models/chord/directory/keyPlacement.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import { Button } from '../../../../../ui/controls/Button.tsx'
import { LabeledCheckbox } from '../../../../../ui/controls/LabeledCheckbox.tsx'
import { NumberStepper } from '../../../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../../../ui/controls/SecondarySettings.tsx'
import styles from '../Toolbar.module.css'

interface KeyPlacementToolbarProps {
  state: KeyPlacementSectionState
  keys: readonly DhtId[]
  asTable: boolean
  onChange(change: RingMembershipChange): void
  onEdit(fields: Partial<KeyPlacementSectionState>): void
  onTable(on: boolean): void
}

/** The toolbar of the "Placing keys" section. It adds and removes nodes and sets the display options. */
export function KeyPlacementToolbar({ state, keys, asTable, onChange, onEdit, onTable }: KeyPlacementToolbarProps) {
  const randomChangeButton = (verb: RingMembershipChange['do'], Icon: typeof Plus, label: string, title: string) => {
    const change = pickRandomMembershipChange(state, verb)
    return (
      <Button disabled={change === undefined} onClick={() => change && onChange(change)} title={title}>
        <Icon size={16} aria-hidden="true" />
        {label}
      </Button>
    )
  }
  return (
    <>
      <span className={styles.group}>
        {randomChangeButton('add', Plus, 'Add a node', 'Add a node with a random identifier')}
        {randomChangeButton('remove', Minus, 'Remove a node', 'Remove a random node')}
      </span>
      <NodeIdForm nodes={nodesAfterJoinsAndLeaves(state.changes, state.cursor)} onChange={onChange} />
      <span className={styles.grow} />
      <label className={styles.field}>
        Key
        <select value={state.key} onChange={({ target }) => onEdit({ key: Number(target.value) })}>
          {keys.map((key) => (
            <option key={key} value={key}>
              {key}
            </option>
          ))}
        </select>
      </label>
      <NumberStepper
        label="Keys"
        title="Number of keys"
        value={state.keys}
        {...DIRECTORY_KEY_COUNT_LIMITS}
        onChange={(count) => onEdit({ keys: count })}
      />
      <SecondarySettings>
        <NumberStepper
          label="Seed"
          title="Random seed. The same seed gives the same keys."
          value={state.seed}
          min={0}
          max={MAX_KEY_PLACEMENT_RANDOM_SEED}
          onChange={(seed) => onEdit({ seed })}
        />
        <LabeledCheckbox
          className={styles.check}
          label="Table view"
          checked={asTable}
          onChange={(isChecked) => onTable(isChecked)}
        />
      </SecondarySettings>
    </>
  )
}

/** Returns the short and the accessible label of a join or leave, for the step bar. */
export function getMembershipChangeLabels({ do: verb, id }: RingMembershipChange) {
  return verb === 'add'
    ? { text: `+ ${id}`, description: `Node ${id} joins` }
    : { text: `− ${id}`, description: `Node ${id} leaves` }
}

/** A form that takes a node identifier. It removes the node if it exists and adds it otherwise. */
export function NodeIdForm({
  nodes,
  onChange,
}: {
  nodes: readonly DhtId[]
  onChange(change: RingMembershipChange): void
}) {
  const [text, setText] = useState('26')
  const parsed = parsePastedInteger(text, { min: 0, max: DIRECTORY_PAGE_ID_SPACE_SIZE - 1 })
  const change: RingMembershipChange | undefined = parsed.ok
    ? { do: nodes.includes(parsed.value) ? 'remove' : 'add', id: parsed.value }
    : undefined
  const possible = change !== undefined && canApplyMembershipChange(nodes, change)
  return (
    <form
      className={styles.group}
      onSubmit={(event) => {
        event.preventDefault()
        if (possible) onChange(change)
      }}
    >
      <label className={styles.field}>
        ID
        <input
          inputMode="numeric"
          size={3}
          value={text}
          aria-invalid={!parsed.ok}
          title={`A node identifier from 0 to ${DIRECTORY_PAGE_ID_SPACE_SIZE - 1}`}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <Button type="submit" disabled={!possible}>
        {change === undefined
          ? `0 to ${DIRECTORY_PAGE_ID_SPACE_SIZE - 1}`
          : `${change.do === 'add' ? 'Add' : 'Remove'} ${change.id}`}
      </Button>
    </form>
  )
}
