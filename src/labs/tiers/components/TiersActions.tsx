import { TIERS_USERS, type TiersConfig } from '../../../protocols/tiers/config.ts'
import { getAllCacheReplicas } from '../../../protocols/tiers/names.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { ActionForm, type ActionFormField } from '../../../ui/controls/ActionForm.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { useExclusiveOpen } from '../../../ui/menus/useExclusiveOpen.ts'
import { PhoneViewMenu } from '../../../ui/stage/ViewMenu.tsx'
import { TIERS_VIEW_LAYERS } from '../layers.ts'
import styles from '../panes/panes.module.css'

/** The actions that the user can perform at any step: request or update a page, and stall, clear or crash a replica. */
export function TiersActions({ config }: { config: TiersConfig }) {
  const opening = useExclusiveOpen()
  const requestFields: ActionFormField[] = [
    { name: 'key', label: 'Page', kind: 'integer', min: 1, max: config.keys, initial: '1' },
    { name: 'user', label: 'User', kind: 'choice', options: TIERS_USERS, initial: 'u2' },
  ]
  const replicaFields: ActionFormField[] = [
    { name: 'node', label: 'Replica', kind: 'choice', options: getAllCacheReplicas(config), initial: '1a' },
  ]
  const userAction = (verb: 'request' | 'update', label: string) => (
    <ActionForm
      label={label}
      fields={requestFields}
      {...opening(verb)}
      onSubmit={({ key, user }) => performAction({ do: verb, key: Number(key), user })}
    />
  )
  const replicaAction = (verb: 'stall' | 'clear' | 'crash', label: string) => (
    <ActionForm
      label={label}
      fields={replicaFields}
      {...opening(verb)}
      onSubmit={(values) => performAction({ do: verb, ...values })}
    />
  )
  return (
    <div className={styles.actions}>
      {userAction('request', 'Request a page')}
      {replicaAction('stall', 'Slow down a replica')}
      <MoreActionsMenu>
        {userAction('update', 'Update a page')}
        {replicaAction('clear', 'Clear a cache')}
        {replicaAction('crash', 'Crash a replica')}
      </MoreActionsMenu>
      <PhoneViewMenu layers={TIERS_VIEW_LAYERS} />
    </div>
  )
}
