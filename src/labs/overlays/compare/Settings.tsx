import { type ReactNode, useId, useState } from 'react'
import { comparedDhtTitle } from '../../../experiments/overlays/contenders.ts'
import { findIdentifierLookalike } from '../../../protocols/dht/identifierLookalikes.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { isNumeral } from '../../../protocols/dht/naming.ts'
import { linkToScenario } from '../../../store/linkToRun.ts'
import { Button } from '../../../ui/Button.tsx'
import { LabeledSelect } from '../../../ui/Choice.tsx'
import { MoreActionsMenu } from '../../../ui/MoreActions.tsx'
import { scenarioOf } from './asRun.ts'
import { Counting } from './Counting.tsx'
import { LONGEST_NAME, needOf, type Place, withNodes } from './place.ts'
import type { Race } from './race.ts'
import styles from './Settings.module.css'
import { FAILURES, SIZES, workloadFor } from './sizes.ts'

const SIZE_WORDS = Object.fromEntries(SIZES.map((nodes) => [nodes, nodes.toLocaleString('en')]))

/** The controls for the start node, the key, the network size and the percentage of crashed nodes. */
export function Settings({
  place,
  race,
  onPlace,
  children,
}: {
  place: Place
  race: Race | undefined
  onPlace(place: Place): void
  children: ReactNode
}) {
  const { nodes } = place
  const another = `key ${Number(/^key (\d{1,9})$/.exec(place.key)?.[1] ?? 0) + 1}`
  return (
    <div className={styles.settings} data-aside>
      <Button onClick={() => onPlace({ ...place, key: another })}>Look up another key</Button>
      <LabeledSelect
        label="Nodes"
        options={SIZE_WORDS}
        value={String(nodes)}
        onChange={(chosen) => onPlace(withNodes(place, Number(chosen)))}
      />
      <LabeledSelect
        label="Crashed nodes"
        options={FAILURES as Record<string, string>}
        value={String(place.fail)}
        onChange={(percent) => onPlace({ ...place, fail: Number(percent) })}
      />
      <MoreActionsMenu>
        <NameField
          label="From"
          text={place.from}
          id={race?.from}
          nodes={nodes}
          onText={(from) => onPlace({ ...place, from })}
        />
        <NameField
          label="Key"
          text={place.key}
          id={race?.key}
          nodes={nodes}
          onText={(key) => onPlace({ ...place, key })}
        />
        {race?.runs.map((trip) => (
          <Button
            key={trip.name}
            data-open-run={trip.name}
            onClick={() => location.assign(linkToScenario(scenarioOf(trip, race.networks.fail)) ?? location.hash)}
          >
            Step through this lookup in {comparedDhtTitle(trip.name)}
          </Button>
        ))}
      </MoreActionsMenu>
      <Counting trips={race?.runs ?? []} />
      {children}
    </div>
  )
}

/**
 * A text field for an ID or a name, followed by the resulting ID. Invalid text stays in the field and is not applied.
 */
function NameField({
  label,
  text,
  id,
  nodes,
  onText,
}: {
  label: string
  text: string
  id: DhtId | undefined
  nodes: number
  onText(text: string): void
}) {
  const [draft, setDraft] = useState<string>()
  const note = useId()
  const need = draft === undefined ? undefined : needOf(draft.trim(), nodes)
  // The page itself suggests names such as "node 2" and "key 1", so they need no warning.
  const isClear = isNumeral(text) || /^(?:node|key) \d+$/.test(text)
  const lookalike = isClear ? undefined : findIdentifierLookalike(text, { bits: workloadFor(nodes).bits })
  const intended = lookalike?.intended?.text
  return (
    <div className={styles.name}>
      <label>
        {label}
        <input
          type="text"
          value={draft ?? text}
          maxLength={LONGEST_NAME}
          autoCapitalize="off"
          spellCheck={false}
          aria-invalid={need !== undefined}
          aria-describedby={note}
          onBlur={() => setDraft(undefined)}
          onChange={({ target: { value } }) => {
            setDraft(value)
            if (needOf(value.trim(), nodes) === undefined) onText(value.trim())
          }}
        />
      </label>
      <span id={note}>
        {need === undefined ? (
          id !== undefined && String(id) !== text && `→ ${id}`
        ) : (
          <span role="alert">Enter {need}.</span>
        )}
      </span>
      {need === undefined && lookalike !== undefined && (
        <div className={styles.question} role="status">
          “{text}” is treated as a name and hashed to an ID.
          {intended !== undefined && (
            <Button
              onClick={() => {
                setDraft(undefined)
                onText(intended)
              }}
            >
              Use {intended}
            </Button>
          )}
        </div>
      )}
    </div>
  )
}
