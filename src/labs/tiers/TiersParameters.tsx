import { editScenario } from '../../store/editScenario.ts'
import { LabeledSelect } from '../../ui/Choice.tsx'
import { SeedStepper } from '../../ui/SeedStepper.tsx'
import { withValues } from './edits.ts'
import { OtherSliders } from './panes/Sliders.tsx'
import { useCloud } from './useCloud.ts'

/** All settings except the fan-out, whose slider is in the sidebar. */
export function TiersParameters() {
  const config = useCloud()?.config
  return (
    config && (
      <>
        <OtherSliders />
        <LabeledSelect
          label="Initial caches"
          options={{ warm: 'Warm (filled)', cold: 'Cold (empty)' }}
          value={config.warm ? 'warm' : 'cold'}
          onChange={(start) => editScenario('the initial caches', (old) => withValues(old, { warm: start === 'warm' }))}
        />
        <LabeledSelect
          label="Updates"
          options={{ wait: 'Wait for all replicas', background: 'In the background' }}
          value={config.updates}
          onChange={(updates) => editScenario('updates', (old) => withValues(old, { updates }))}
        />
        <SeedStepper />
      </>
    )
  )
}
