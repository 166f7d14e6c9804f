import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { editTiersSettings } from '../edits.ts'
import { useTiersScenario } from '../typedRun.ts'
import { TiersSettingSliders } from './TiersSliders.tsx'

/** All settings except the fan-out, whose slider is in the sidebar. */
export function TiersParameters() {
  const config = useTiersScenario()?.config
  return (
    config && (
      <>
        <TiersSettingSliders />
        <LabeledSelect
          label="Initial caches"
          options={{ warm: 'Warm (filled)', cold: 'Cold (empty)' }}
          value={config.warm ? 'warm' : 'cold'}
          onChange={(start) => editTiersSettings('the initial caches', { warm: start === 'warm' })}
        />
        <LabeledSelect
          label="Updates"
          options={{ wait: 'Wait for all replicas', background: 'In the background' }}
          value={config.updates}
          onChange={(updates) => editTiersSettings('updates', { updates })}
        />
        <SeedStepper />
      </>
    )
  )
}
