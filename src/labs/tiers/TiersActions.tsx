import { type TiersConfig, USERS } from '../../protocols/tiers/config.ts'
import { allCopies } from '../../protocols/tiers/names.ts'
import { perform } from '../../store/perform.ts'
import { type ActionField, ActionForm } from '../../ui/ActionForm.tsx'
import { LayerMenu } from '../../ui/LayerSwitches.tsx'
import { useOneOpen } from '../../ui/useOneOpen.ts'
import { LAYERS } from './layers.ts'
import styles from './panes/panes.module.css'

const USER_ACTIONS = [
  { verb: 'request', label: 'Request' },
  { verb: 'update', label: 'Update' },
] as const

const REPLICA_ACTIONS = [
  { verb: 'stall', label: 'Stall replica' },
  { verb: 'clear', label: 'Clear cache' },
  { verb: 'crash', label: 'Crash' },
] as const

/** What a user can ask of the cloud, and do to a copy, at any step. */
export function TiersActions({ config }: { config: TiersConfig }) {
  const opening = useOneOpen()
  const asking: ActionField[] = [
    { name: 'key', label: 'Page', kind: 'integer', min: 1, max: config.keys, initial: '1' },
    { name: 'user', label: 'User', kind: 'choice', options: USERS, initial: 'u2' },
  ]
  const copy: ActionField[] = [
    { name: 'node', label: 'Replica', kind: 'choice', options: allCopies(config), initial: '1a' },
  ]
  return (
    <div className={styles.actions}>
      {USER_ACTIONS.map(({ verb, label }) => (
        <ActionForm
          key={verb}
          label={label}
          fields={asking}
          {...opening(verb)}
          onSubmit={({ key, user }) => perform({ do: verb, key: Number(key), user })}
        />
      ))}
      {REPLICA_ACTIONS.map(({ verb, label }) => (
        <ActionForm
          key={verb}
          label={label}
          fields={copy}
          {...opening(verb)}
          onSubmit={(values) => perform({ do: verb, ...values })}
        />
      ))}
      <LayerMenu layers={LAYERS} />
    </div>
  )
}
