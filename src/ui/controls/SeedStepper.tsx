import { editScenario } from '../../store/session/editScenario.ts'
import { useSession } from '../../store/session/session.ts'
import { NumberStepper } from './NumberStepper.tsx'

/** Changes the random seed of the open scenario. */
export function SeedStepper() {
  const seed = useSession((session) => session.opened?.scenario.seed)
  if (seed === undefined) return null
  return (
    <NumberStepper
      label="Seed"
      title="Random seed: the same seed always produces the same run"
      value={seed}
      min={0}
      max={1_000_000}
      onChange={(value) => editScenario('seed', (old) => ({ ...old, seed: value }))}
    />
  )
}
