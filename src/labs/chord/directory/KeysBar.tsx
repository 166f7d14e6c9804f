import { Minus, Plus } from 'lucide-react'
import { useState } from 'react'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { Button } from '../../../ui/Button.tsx'
import { NumberStepper } from '../../../ui/Stepper.tsx'
import styles from './Bar.module.css'
import { byChance } from './moves.ts'
import { type Change, isPossible, KEYS, type KeysPlace, MAX_SEED, nodesAfter, SIZE } from './place.ts'

/** The toolbar of the "Placing keys" section. It adds and removes nodes and sets the display options. */
export function KeysBar({
  place,
  keys,
  asTable,
  onChange,
  onEdit,
  onTable,
}: {
  place: KeysPlace
  keys: readonly DhtId[]
  asTable: boolean
  onChange(change: Change): void
  onEdit(fields: Partial<KeysPlace>): void
  onTable(on: boolean): void
}) {
  const chance = { add: byChance(place, 'add'), remove: byChance(place, 'remove') }
  return (
    <>
      <span className={styles.group}>
        <Button
          disabled={chance.add === undefined}
          onClick={() => chance.add && onChange(chance.add)}
          title="Add a node with a random identifier"
        >
          <Plus size={16} aria-hidden="true" />
          Add a node
        </Button>
        <Button
          disabled={chance.remove === undefined}
          onClick={() => chance.remove && onChange(chance.remove)}
          title="Remove a random node"
        >
          <Minus size={16} aria-hidden="true" />
          Remove a node
        </Button>
      </span>
      <OneNode nodes={nodesAfter(place.changes, place.cursor)} onChange={onChange} />
      <span className={styles.grow} />
      <label className={styles.field}>
        Key
        <select value={place.key} onChange={({ target }) => onEdit({ key: Number(target.value) })}>
          {keys.map((key) => (
            <option key={key}>{key}</option>
          ))}
        </select>
      </label>
      <NumberStepper
        label="Keys"
        title="Number of keys"
        value={place.keys}
        min={KEYS.min}
        max={KEYS.max}
        step={KEYS.step}
        onChange={(count) => onEdit({ keys: count })}
      />
      <NumberStepper
        label="Seed"
        title="Random seed. The same seed gives the same keys."
        value={place.seed}
        min={0}
        max={MAX_SEED}
        onChange={(seed) => onEdit({ seed })}
      />
      <label className={styles.check}>
        <input type="checkbox" checked={asTable} onChange={({ target }) => onTable(target.checked)} />
        Table view
      </label>
    </>
  )
}

/** Returns the short and the accessible label of a join or leave, for the step bar. */
export function wordsOf({ do: verb, id }: Change) {
  return verb === 'add'
    ? { text: `+ ${id}`, words: `Node ${id} joins` }
    : { text: `− ${id}`, words: `Node ${id} leaves` }
}

/** A form that takes a node identifier. It removes the node if it exists and adds it otherwise. */
function OneNode({ nodes, onChange }: { nodes: readonly DhtId[]; onChange(change: Change): void }) {
  const [text, setText] = useState('26')
  const id = /^\d{1,2}$/.test(text) && Number(text) < SIZE ? Number(text) : undefined
  const change: Change | undefined = id === undefined ? undefined : { do: nodes.includes(id) ? 'remove' : 'add', id }
  const possible = change !== undefined && isPossible(nodes, change)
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
          maxLength={2}
          value={text}
          aria-invalid={id === undefined}
          title={`A node identifier from 0 to ${SIZE - 1}`}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <Button type="submit" disabled={!possible}>
        {change === undefined ? `0 to ${SIZE - 1}` : `${change.do === 'add' ? 'Add' : 'Remove'} ${change.id}`}
      </Button>
    </form>
  )
}
