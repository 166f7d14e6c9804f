import { WEB_TIERS_USERS, type WebTiersConfig } from '../../../protocols/tiers/config.ts'
import { getAllCacheReplicas } from '../../../protocols/tiers/names.ts'
import { choiceField, integerField } from '../../../ui/controls/actionFields.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'

/** The actions that the user can perform at any step: request or update a page, and stall, clear or crash a replica. */
export function WebTiersActionBar({ config }: { config: WebTiersConfig }) {
  const requestFields = [
    integerField('key', 'Page', [1, config.keys], 1),
    choiceField('user', 'User', WEB_TIERS_USERS, 'u2'),
  ]
  const replicaFields = [choiceField('node', 'Replica', getAllCacheReplicas(config), '1a')]
  return (
    <ActionBar
      actions={[
        { label: 'Request a page', fields: requestFields, onSubmit: { do: 'request' } },
        { label: 'Slow down a replica', isFault: true, fields: replicaFields, onSubmit: { do: 'stall' } },
      ]}
      more={[
        { label: 'Update a page', fields: requestFields, onSubmit: { do: 'update' } },
        { label: 'Clear a cache', isFault: true, fields: replicaFields, onSubmit: { do: 'clear' } },
        { label: 'Crash a replica', isFault: true, fields: replicaFields, onSubmit: { do: 'crash' } },
      ]}
    />
  )
}
