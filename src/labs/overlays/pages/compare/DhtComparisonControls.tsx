import { useId, useState } from 'react'
import { createRecord } from '../../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { getDhtDisplayName } from '../../../../experiments/overlays/dhtAdapters.ts'
import { DHT_DESCRIPTIONS } from '../../../../page-models/overlays/compare/dhtDescriptions.ts'
import { SAMPLE_LOOKUP_COUNT } from '../../../../page-models/overlays/compare/dhtNetworks.ts'
import type {
  DhtLookupRun,
  LookupComparedAcrossDhts,
} from '../../../../page-models/overlays/compare/lookupComparison.ts'
import {
  DHT_COMPARISON_NODE_COUNTS,
  dhtParametersForNodeCount,
  FAILED_NODE_PERCENT_LABELS,
} from '../../../../page-models/overlays/compare/networkSizes.ts'
import {
  type DhtComparisonUrlState,
  validateIdOrName,
  withDhtComparisonNodeCount,
} from '../../../../page-models/overlays/compare/urlState.ts'
import { detectNameResemblingId } from '../../../../protocols/dht/identifierLookalikes.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { isNumeral } from '../../../../protocols/dht/nameHashing.ts'
import { linkToScenario } from '../../../../store/url/linkToScenario.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../../../ui/controls/LabeledSelect.tsx'
import { MoreActionsMenu } from '../../../../ui/menus/MoreActionsMenu.tsx'
import { Popup } from '../../../../ui/menus/Popup.tsx'
import styles from './DhtComparisonControls.module.css'
import { createLookupScenario } from './model/lookupScenario.ts'

const DEFINITIONS = {
  Step: 'One hop, or one attempt to reach a crashed node. In Kademlia, one round of parallel queries.',
  Hops: 'The length of the path to the responsible node, including the last hop. In Kademlia, one hop is a query and its reply.',
  Messages: 'All messages of the lookup, including acknowledgments and replies.',
  Entries: 'The number of other nodes in the routing tables of the start node.',
  Correct:
    'The lookup returns the live node that is responsible for the key. In CAN, the zone of a crashed node has no owner.',
  Mean: `The average over ${SAMPLE_LOOKUP_COUNT} lookups, which are the same for all five DHTs. Failed lookups are not included in the mean number of hops.`,
  From: 'The node that starts the lookup. A name such as “node 0” is hashed to an ID. If no live node has that ID, the next live node is used.',
}

/** A popup that explains the metrics in the columns and the routing rule of each DHT. */
function DhtMetricDefinitions({ lookups }: { lookups: readonly DhtLookupRun[] }) {
  const rules = lookups.map(({ name, workload }) => [getDhtDisplayName(name), DHT_DESCRIPTIONS[name].rule(workload)])
  return (
    <Popup trigger={<Button weight="quiet">Definitions</Button>}>
      <dl className={styles.meanings}>
        {[...Object.entries(DEFINITIONS), ...rules].map(([name, meaning]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </Popup>
  )
}

const SIZE_LABELS = createRecord(DHT_COMPARISON_NODE_COUNTS, formatWithSeparators)

interface DhtComparisonControlsProps {
  state: DhtComparisonUrlState
  comparison: LookupComparedAcrossDhts | undefined
  onChange(changes: Partial<DhtComparisonUrlState>): void
}

/** The controls for the start node, the key, the network size and the percentage of crashed nodes. */
export function DhtComparisonControls({ state, comparison, onChange }: DhtComparisonControlsProps) {
  const { nodes } = state
  const bindName = (field: 'from' | 'key') => ({
    text: state[field],
    id: comparison?.[field],
    nodes,
    onText: (text: string) => onChange({ [field]: text }),
  })
  const nextKey = `key ${Number(/^key (\d{1,9})$/.exec(state.key)?.[1] ?? 0) + 1}`
  return (
    <>
      <div className={styles.settings}>
        <LabeledSelect
          label="Nodes"
          options={SIZE_LABELS}
          value={String(nodes)}
          onChange={(chosen) => onChange(withDhtComparisonNodeCount(state, Number(chosen)))}
        />
        <LabeledSelect
          label="Crashed nodes"
          options={FAILED_NODE_PERCENT_LABELS}
          value={String(state.fail)}
          onChange={(percent) => onChange({ fail: Number(percent) })}
        />
      </div>
      <Button onClick={() => onChange({ key: nextKey })}>Look up another key</Button>
      <DhtMetricDefinitions lookups={comparison?.runs ?? []} />
      <MoreActionsMenu
        entries={[
          { element: <NameField label="From" {...bindName('from')} /> },
          { element: <NameField label="Key" {...bindName('key')} /> },
          comparison?.runs.map((lookup) => ({
            label: `Step through this lookup in ${getDhtDisplayName(lookup.name)}`,
            button: { 'data-open-run': lookup.name },
            run: () =>
              location.assign(linkToScenario(createLookupScenario(lookup, comparison.networks.fail)) ?? location.hash),
          })),
        ]}
      />
    </>
  )
}

interface NameFieldProps {
  label: string
  text: string
  id: DhtId | undefined
  nodes: number
  onText(text: string): void
}

/**
 * A text field for an ID or a name, followed by the resulting ID. Invalid text stays in the field and is not applied.
 */
function NameField({ label, text, id, nodes, onText }: NameFieldProps) {
  const [draft, setDraft] = useState<string>()
  const note = useId()
  const expected = draft === undefined ? undefined : validateIdOrName(draft.trim(), nodes)
  // The page itself suggests names such as "node 2" and "key 1", so they need no warning.
  const isClear = isNumeral(text) || /^(?:node|key) \d+$/.test(text)
  const lookalike = isClear ? undefined : detectNameResemblingId(text, { bits: dhtParametersForNodeCount(nodes).bits })
  const intended = lookalike?.intended?.text
  return (
    <div className={styles.name}>
      <label>
        {label}
        <input
          type="text"
          value={draft ?? text}
          autoCapitalize="off"
          spellCheck={false}
          aria-invalid={expected !== undefined}
          aria-describedby={note}
          onBlur={() => setDraft(undefined)}
          onChange={({ target: { value } }) => {
            setDraft(value)
            if (validateIdOrName(value.trim(), nodes) === undefined) onText(value.trim())
          }}
        />
      </label>
      <span id={note}>
        {expected === undefined ? (
          id !== undefined && String(id) !== text && `→ ${id}`
        ) : (
          <span role="alert">Enter {expected}.</span>
        )}
      </span>
      {expected === undefined && lookalike !== undefined && (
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
