import { use } from 'react'
import type { Frame } from '../../engine/record/frame.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordOperation } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { ActionForm } from '../../ui/ActionForm.tsx'
import { Button } from '../../ui/Button.tsx'
import { StackLayerContext } from '../../ui/inLayer.ts'
import { PhoneViewMenu } from '../../ui/LayerSwitches.tsx'
import { useStableValue } from '../../ui/useKept.ts'
import { useExclusiveOpen } from '../../ui/useOneOpen.ts'
import { DhtForms, latestLookup } from '../dht/DhtForms.tsx'
import { maintainAll } from '../dht/maintenance.ts'
import { identifierField, performNamed, typed } from '../dht/names.ts'
import styles from './ActionBar.module.css'
import { layersOf } from './layers.ts'
import { defaultContact, joinedNodes } from './picture/contacts.ts'
import { isSameList } from './picture/ground.ts'

const BY = [
  { value: 'finger', text: 'Finger tables' },
  { value: 'successor', text: 'Successors only' },
] as const

/** The actions that the user can perform on the ring at any step, such as a lookup or a join. */
export function ActionBar({
  config,
  frame,
  selected,
}: {
  config: ChordConfig
  frame: Frame<unknown>
  selected: DhtId | undefined
}) {
  const live = useStableValue(joinedNodes(frame), isSameList)
  const control = useExclusiveOpen()
  if (use(StackLayerContext)) return <PhoneViewMenu layers={layersOf(config.routing)} />
  return (
    <div className={styles.bar}>
      {live.length === 0 ? (
        <ActionForm
          {...control('create')}
          label="Add a node"
          fields={[{ name: 'node', label: 'Identifier', ...identifierField(config.bits), initial: '0' }]}
          onSubmit={({ node }) => performNamed({ do: 'create', node: typed(node) }, config.bits, node)}
        />
      ) : (
        <DhtForms
          bits={config.bits}
          world={frame}
          live={live}
          selected={defaultContact(frame, live, selected)}
          keys={KEYS}
          routingChoice={{
            field: {
              name: 'routing',
              label: 'Routing',
              kind: 'choice',
              options: BY,
              initial: (latestLookup(frame) as ChordOperation | undefined)?.routing ?? config.routing,
            },
            defaultValue: config.routing,
          }}
        >
          <Button title="Run one round of stabilization and other maintenance on every live node" onClick={maintainAll}>
            Stabilize all nodes
          </Button>
        </DhtForms>
      )}
      <PhoneViewMenu layers={layersOf(config.routing)} />
    </div>
  )
}

/** The keys used in the lecture slides. */
const KEYS = { sought: 37, stored: 14 } as const
