import type { Address } from '../../engine/kernel/role.ts'
import { invariantsOfOtherPrograms } from '../../protocols/threads/properties.ts'
import { useView } from '../../store/view.ts'
import { Button } from '../../ui/Button.tsx'
import { InvariantsPane } from '../../ui/Checks.tsx'
import { CodePane } from '../../ui/CodePane.tsx'
import { Orders } from './orders/Orders.tsx'
import { usePicture } from './usePicture.ts'

/** Shows the whole program, and marks the line that each thread will run next. */
export function ThreadsCode() {
  const picture = usePicture()
  const standing = new Map<string, Address[]>()
  for (const {
    name,
    state: { line },
  } of picture?.survey.threads ?? [])
    if (line !== null) standing.set(line, [...(standing.get(line) ?? []), name])
  return <CodePane nodesAtLine={standing} />
}

export function ThreadsChecks() {
  const survey = usePicture()?.survey
  if (survey === undefined) return null
  const named: Readonly<Record<string, string>> = {
    NoDeadlock: `Deadlock: ${survey.deadlockCycle.length > 1 ? 'circular wait' : 'no thread can run'}`,
    NoLivelock: 'Livelock: all threads retry',
    NoLostUpdate: 'An update is lost',
    NoRace: `Data race on ${survey.race?.on}`,
  }
  return (
    <InvariantsPane
      hidden={invariantsOfOtherPrograms(survey.memory.setup.program)}
      formatViolation={(property) => named[property]}
    />
  )
}

export function OrdersPane() {
  const isStopped = useView((view) => view.layers.orders === false)
  return isStopped ? (
    <Button onClick={() => useView.getState().setLayer('orders', true)}>Count all interleavings</Button>
  ) : (
    <Orders />
  )
}
