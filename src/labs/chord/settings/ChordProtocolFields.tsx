import { type ChordConfig, MAX_SUCCESSOR_LIST_LENGTH } from '../../../protocols/chord/config.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'

const VARIANTS = {
  lecture: 'Lecture slides',
  paper: 'Chord paper (2003)',
  corrected: 'Corrected (Zave 2017)',
} as const
const ROUTINGS = { successor: 'Successors only', finger: 'Finger tables' } as const
const MODES = { recursive: 'Recursive', iterative: 'Iterative' } as const

const editConfig = (settingName: string, change: (config: ChordConfig) => Partial<ChordConfig>) =>
  editScenario(settingName, (old) => {
    const config = old.config as ChordConfig
    return { ...old, config: { ...config, ...change(config) } }
  })

/** Controls for the protocol variant, routing and replication. Each change immediately runs the scenario again. */
export function ChordProtocolFields({ config }: { config: ChordConfig }) {
  const { successors, replicas, variant, nodes, virtualNodes, bits } = config
  const minSuccessors = variant === 'corrected' ? 2 : 1
  return (
    <>
      <LabeledSelect
        label="Protocol"
        options={VARIANTS}
        value={variant}
        // The corrected protocol requires a successor list of at least two nodes.
        onChange={(chosen) =>
          editConfig('the protocol', (old) => ({
            variant: chosen,
            successors: chosen === 'corrected' ? Math.max(2, old.successors) : old.successors,
          }))
        }
      />
      <LabeledSelect
        label="Routing"
        options={ROUTINGS}
        value={config.routing}
        onChange={(routing) => editConfig('the routing', () => ({ routing }))}
      />
      <LabeledSelect
        label="Lookup style"
        options={MODES}
        value={config.mode}
        onChange={(mode) => editConfig('the lookup style', () => ({ mode }))}
      />
      <NumberStepper
        label="Successor list"
        title="Number of successors that each node keeps"
        value={successors}
        min={minSuccessors}
        max={MAX_SUCCESSOR_LIST_LENGTH}
        // Replicas are stored on the nodes in the owner's successor list, so the list length limits their number.
        onChange={(length) =>
          editConfig('the successor list', (old) => ({
            successors: length,
            replicas: Math.min(old.replicas, length + 1),
          }))
        }
      />
      <NumberStepper
        label="Replicas"
        title="Number of nodes that store each key"
        value={replicas}
        min={1}
        max={Math.min(MAX_SUCCESSOR_LIST_LENGTH, successors + 1)}
        onChange={(count) => editConfig('replicas', () => ({ replicas: count }))}
      />
      {'count' in nodes && (
        <NumberStepper
          label="Virtual nodes"
          title="Number of virtual nodes (identifiers) per machine"
          value={virtualNodes}
          min={1}
          max={maxVirtualNodes(nodes.count, 2 ** bits)}
          onChange={(count) => editConfig('virtual nodes', () => ({ virtualNodes: count }))}
        />
      )}
    </>
  )
}

/** Limits the virtual nodes to a quarter of the identifier space. The figure cannot show more of them clearly. */
function maxVirtualNodes(machines: number, size: number): number {
  return Math.max(1, Math.min(100, Math.floor(size / (4 * Math.max(1, machines)))))
}
