import { WEB_TIERS_USERS, type WebTiersConfig } from '../../../protocols/tiers/config.ts'
import { getAllCacheReplicas } from '../../../protocols/tiers/names.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { choiceField, integerField } from '../../../ui/controls/actionFields.ts'
import { FaultActions } from '../../../ui/controls/FaultActions.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'

/** The actions that the user can perform at any step: request or update a page, and stall, clear or crash a replica. */
export function WebTiersActionBar({ config }: { config: WebTiersConfig }) {
  const requestFields = [
    integerField('key', 'Page', [1, config.keys], 1),
    choiceField('user', 'User', WEB_TIERS_USERS, 'u2'),
  ]
  const replicaFields = [choiceField('node', 'Replica', getAllCacheReplicas(config), '1a')]
  return (
    <ActionBar>
      <ActionForm label="Request a page" fields={requestFields} onSubmit={{ do: 'request' }} />
      <FaultActions>
        <ActionForm label="Slow down a replica" fields={replicaFields} onSubmit={{ do: 'stall' }} />
      </FaultActions>
      <MoreActionsMenu>
        <ActionForm label="Update a page" fields={requestFields} onSubmit={{ do: 'update' }} />
        <FaultActions>
          <ActionForm label="Clear a cache" fields={replicaFields} onSubmit={{ do: 'clear' }} />
          <ActionForm label="Crash a replica" fields={replicaFields} onSubmit={{ do: 'crash' }} />
        </FaultActions>
      </MoreActionsMenu>
    </ActionBar>
  )
}
