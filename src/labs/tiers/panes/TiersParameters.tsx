import { editScenario } from '../../../store/session/editScenario.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { withTiersConfig } from '../edits.ts'
import { useTiersRun } from '../model/useTiersRun.ts'
import { TiersSettingSliders } from './TiersSliders.tsx'

/** All settings except the fan-out, whose slider is in the sidebar. */
export function TiersParameters() {
  const config = useTiersRun()?.config
  return (
    config && (
      <>
        <TiersSettingSliders />
        <LabeledSelect
          label="Initial caches"
          options={{ warm: 'Warm (filled)', cold: 'Cold (empty)' }}
          value={config.warm ? 'warm' : 'cold'}
          onChange={(start) =>
            editScenario('the initial caches', (old) => withTiersConfig(old, { warm: start === 'warm' }))
          }
        />
        <LabeledSelect
          label="Updates"
          options={{ wait: 'Wait for all replicas', background: 'In the background' }}
          value={config.updates}
          onChange={(updates) => editScenario('updates', (old) => withTiersConfig(old, { updates }))}
        />
        <SeedStepper />
      </>
    )
  )
}
