import type { ChordScenario } from '../../../protocols/chord/config.ts'
import type { ChordOperation } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { choiceField } from '../../../ui/controls/actionFields.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useStableValue } from '../../../ui/hooks/useStableValue.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { DhtActionBar, findLatestLookup } from '../../dht/DhtActionBar.tsx'
import {
  createIdentifierFormField,
  parseIdentifierOrName,
  performActionWithHashedNames,
} from '../../dht/hashedNames.ts'
import { runMaintenanceOnAllNodes } from '../../dht/maintenance.ts'
import { defaultContactNode, listJoinedChordNodes } from '../model/contacts.ts'
import { canJoinStabilize } from '../model/ringGestures.ts'
import { isShallowEqualList } from '../model/ringSnapshot.ts'
import { OTHER_ACTIONS_TOGGLE } from '../model/ringToggles.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './ChordActionBar.module.css'
import { createRingPartitionEntry } from './partitionEntries.ts'

const ROUTING_OPTIONS = [
  { value: 'finger', text: 'Finger tables' },
  { value: 'successor', text: 'Successors only' },
] as const

interface ChordActionBarProps {
  scenario: ChordScenario
  frame: ChordFrame
  selected: DhtId | undefined
}

/** The actions that the user can perform on the ring at any step, such as a lookup or a join. */
export function ChordActionBar({ scenario, frame, selected }: ChordActionBarProps) {
  const { config } = scenario
  const size = 2 ** config.bits
  const task = useLectureTask()
  const hasStabilizationChoice = !config.autoRepair && canJoinStabilize(scenario, task !== undefined)
  const live = useStableValue(listJoinedChordNodes(frame), isShallowEqualList)
  const latest = findLatestLookup(frame) as ChordOperation | undefined
  const routing = latest?.routing ?? config.routing
  // A task about lookups can hide every choice except the key. Its field is always open, because a popup would cover the table.
  const isLookupOnly = task?.show?.[OTHER_ACTIONS_TOGGLE.name] === false
  if (isLookupOnly && latest)
    return (
      <form
        className={styles.lookup}
        aria-label="Look up a key"
        onSubmit={(event) => {
          event.preventDefault()
          const key = Number(new FormData(event.currentTarget).get('key'))
          performActionWithHashedNames({ do: 'lookup', from: latest.from, key }, config.bits)
        }}
      >
        <label>
          Key
          <input name="key" type="number" inputMode="numeric" min={0} max={2 ** config.bits - 1} required />
        </label>
        <Button type="submit" weight="solid">
          Look up
        </Button>
      </form>
    )
  if (live.length === 0)
    return (
      <ActionBar
        actions={{
          label: 'Add a node',
          fields: [{ name: 'node', label: 'Identifier', ...createIdentifierFormField(config.bits), initial: '0' }],
          onSubmit: ({ node }) =>
            performActionWithHashedNames({ do: 'create', node: parseIdentifierOrName(node) }, config.bits, node),
        }}
        more={[]}
      />
    )
  return (
    <DhtActionBar
      bits={config.bits}
      world={frame}
      live={live}
      selected={defaultContactNode(frame, live, selected)}
      keys={{ sought: DEFAULT_KEYS.sought % size, stored: DEFAULT_KEYS.stored % size }}
      partition={() => createRingPartitionEntry(frame, config.bits)}
      hasStabilizationChoice={hasStabilizationChoice}
      routingChoice={{
        field: choiceField('routing', 'Routing', ROUTING_OPTIONS, routing),
        defaultValue: config.routing,
      }}
      maintenance={{
        label: 'Stabilize all nodes',
        hint: 'Run one round of stabilization and other maintenance on every live node',
        run: runMaintenanceOnAllNodes,
      }}
    />
  )
}

/** The keys that the forms suggest: one to look up, and one to read or write. Both come from the lecture slides. */
const DEFAULT_KEYS = { sought: 37, stored: 14 } as const
