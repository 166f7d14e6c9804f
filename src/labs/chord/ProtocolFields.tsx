import { type ChordConfig, MAX_SUCCESSORS } from '../../protocols/chord/config.ts'
import { editScenario } from '../../store/editScenario.ts'
import { Choice } from '../../ui/Choice.tsx'
import { Stepper } from '../../ui/Stepper.tsx'

const VARIANTS = {
  lecture: 'Lecture slides',
  paper: 'Chord paper (2003)',
  corrected: 'Corrected (Zave 2017)',
} as const
const ROUTINGS = { successor: 'Successors only', finger: 'Finger tables' } as const
const MODES = { recursive: 'Recursive', iterative: 'Iterative' } as const

const edit = (what: string, change: (config: ChordConfig) => Partial<ChordConfig>) =>
  editScenario(what, (old) => {
    const config = old.config as ChordConfig
    return { ...old, config: { ...config, ...change(config) } }
  })

/** The variant that runs and what each node keeps; a change runs the scenario again at once. */
export function ProtocolFields({ config }: { config: ChordConfig }) {
  const { successors, replicas, variant, nodes, virtualNodes, bits } = config
  const fewest = variant === 'corrected' ? 2 : 1
  return (
    <>
      <Choice
        label="Protocol"
        options={VARIANTS}
        value={variant}
        // The corrected protocol is not one with a list of one.
        onChange={(chosen) =>
          edit('the protocol', (old) => ({
            variant: chosen,
            successors: chosen === 'corrected' ? Math.max(2, old.successors) : old.successors,
          }))
        }
      />
      <Choice
        label="Routing"
        options={ROUTINGS}
        value={config.routing}
        onChange={(routing) => edit('the routing', () => ({ routing }))}
      />
      <Choice
        label="Lookup style"
        options={MODES}
        value={config.mode}
        onChange={(mode) => edit('the lookup style', () => ({ mode }))}
      />
      <Stepper
        label="Successor list"
        title="Number of successors that each node keeps"
        value={successors}
        min={fewest}
        max={MAX_SUCCESSORS}
        // A key has its replicas on nodes that its owner knows.
        onChange={(length) =>
          edit('the successor list', (old) => ({
            successors: length,
            replicas: Math.min(old.replicas, length + 1),
          }))
        }
      />
      <Stepper
        label="Replicas"
        title="Number of nodes that store each key"
        value={replicas}
        min={1}
        max={Math.min(MAX_SUCCESSORS, successors + 1)}
        onChange={(count) => edit('replicas', () => ({ replicas: count }))}
      />
      {'count' in nodes && (
        <Stepper
          label="Virtual nodes"
          title="Number of virtual nodes (identifiers) per machine"
          value={virtualNodes}
          min={1}
          max={mostVirtualNodes(nodes.count, 2 ** bits)}
          onChange={(count) => edit('virtual nodes', () => ({ virtualNodes: count }))}
        />
      )}
    </>
  )
}

/** As many identifiers for each machine as a quarter of the ring holds: the figure shows more of them no better. */
function mostVirtualNodes(machines: number, size: number): number {
  return Math.max(1, Math.min(100, Math.floor(size / (4 * Math.max(1, machines)))))
}
