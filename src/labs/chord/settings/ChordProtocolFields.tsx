import { type ChordConfig, MAX_SUCCESSOR_LIST_LENGTH } from '../../../protocols/chord/config.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { createConfigInputPropsFactory } from '../../../store/session/editConfig.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { editChordConfig } from '../typedRun.ts'

const VARIANTS = { lecture: 'Lecture slides', paper: 'Chord paper (2003)', corrected: 'Corrected (Zave 2017)' } as const
const REPAIRS = { manual: 'Manual', automatic: 'Automatic' } as const
const MODES = { recursive: 'Recursive', iterative: 'Iterative' } as const

/** Controls for the protocol variant, repair and replication. Each change immediately runs the scenario again. */
export function ChordProtocolFields({ config }: { config: ChordConfig }) {
  const { successors, variant, nodes, bits } = config
  const bind = createConfigInputPropsFactory(config)
  const minSuccessors = variant === 'corrected' ? 2 : 1
  return (
    <>
      <SecondarySettings>
        <LabeledSelect
          label="Protocol"
          options={VARIANTS}
          value={variant}
          // The corrected protocol requires a successor list of at least two nodes.
          onChange={(chosen) =>
            editChordConfig('the protocol', (old) => ({
              variant: chosen,
              successors: chosen === 'corrected' ? Math.max(2, old.successors) : old.successors,
            }))
          }
        />
        <LabeledSelect label="Lookup style" options={MODES} {...bind('mode', 'the lookup style')} />
        <LabeledSelect
          label="Repair after a change"
          options={REPAIRS}
          value={config.autoRepair ? 'automatic' : 'manual'}
          onChange={(repair) => editChordConfig('the repair', () => ({ autoRepair: repair === 'automatic' }))}
        />
      </SecondarySettings>
      <NumberStepper
        label="Successor list"
        title="Number of successors that each node keeps"
        value={successors}
        min={minSuccessors}
        max={MAX_SUCCESSOR_LIST_LENGTH}
        // Replicas are stored on the nodes in the owner's successor list, so the list length limits their number.
        onChange={(length) =>
          editChordConfig('the successor list', (old) => ({
            successors: length,
            replicas: Math.min(old.replicas, length + 1),
          }))
        }
      />
      <NumberStepper
        label="Replicas"
        title="Number of nodes that store each key"
        {...bind('replicas', 'replicas')}
        max={Math.min(MAX_SUCCESSOR_LIST_LENGTH, successors + 1)}
      />
      {'count' in nodes && (
        <NumberStepper
          label="Virtual nodes"
          title="Number of virtual nodes (identifiers) per machine"
          {...bind('virtualNodes', 'virtual nodes')}
          max={maxVirtualNodes(nodes.count, 2 ** bits)}
        />
      )}
    </>
  )
}

/**
 * Returns the maximum number of virtual nodes per machine. Together, the nodes may use at most a quarter of the
 * identifiers, because more nodes would make the figure unreadable.
 */
function maxVirtualNodes(machines: number, size: number): number {
  return clamp(Math.floor(size / (4 * Math.max(1, machines))), 1, 100)
}
