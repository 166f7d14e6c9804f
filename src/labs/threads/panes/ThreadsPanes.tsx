import { rollup } from 'd3-array'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { useSetViewToggle, useView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { CodePane } from '../../../ui/panes/CodePane.tsx'
import { InterleavingList } from '../interleavings/InterleavingList.tsx'
import { useThreadsViewModel } from '../model/useThreadsViewModel.ts'

/** Shows the whole program, and marks the line that each thread will run next. */
export function ThreadsCodePane() {
  const model = useThreadsViewModel()
  const unfinished = model?.survey.threads.filter(({ state, phase }) => state.line !== null && phase !== 'killed') ?? []
  const threadsByLine = rollup(
    unfinished,
    (threads) => namesOfItems(threads),
    ({ state }) => String(state.line),
  )
  return <CodePane nodesAtLine={threadsByLine} />
}

export function InterleavingsPane() {
  const isStopped = useView((view) => view.toggles.orders === false)
  const setToggle = useSetViewToggle()
  return isStopped ? (
    <Button onClick={() => setToggle('orders', true)}>Count all interleavings</Button>
  ) : (
    <InterleavingList />
  )
}
