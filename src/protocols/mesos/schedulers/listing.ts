import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'
import { ALLOCATION_MODULES } from '../allocator/modules.ts'
import type { MesosConfig } from '../scenario/config.ts'

/** Returns the pseudocode procedures that differ between the scheduler architectures. */
export function schedulerPseudocode(config: MesosConfig): readonly PseudocodeProcedure[] {
  const think = hasDecisionTime(config) && { think: 'plan the jobs (takes time)' }
  const schedule = (title: string, reply: string, suppress: string) =>
    definePseudocodeProcedure('offer', title, { ...think, pick: 'tasks = queued tasks that fit', reply, suppress })
  switch (config.scheduler) {
    case 'mesos':
      return [
        definePseudocodeProcedure('allocate', 'master.allocate()', {
          // The text of this line depends on the allocation module.
          pick: ALLOCATION_MODULES[config.allocator].line,
          offer: 'offer = all free resources',
          send: 'send offer to f',
        }),
        schedule('f.resourceOffer(offer)', 'launch tasks, decline the rest', 'if queue is empty: suppress offers'),
        accept,
      ]
    case 'static':
      return [
        definePseudocodeProcedure('allocate', 'master.allocate()', {
          pick: 'for each framework f:',
          offer: '  part = f’s free resources',
          send: '  send part to f',
        }),
        schedule('f.schedule(part)', 'launch tasks', 'if queue is empty: stay idle'),
        accept,
      ]
    case 'sharedState':
      return [
        definePseudocodeProcedure('allocate', 'master.showState()', {
          offer: 'copy = free resources (no lock)',
          send: 'send copy to each f with tasks',
        }),
        schedule('f.schedule(copy)', 'commit tasks', 'if queue is empty: stop updates'),
        definePseudocodeProcedure('accept', 'master.commit(f, tasks)', {
          book: 'allocate the tasks that still fit',
          run: 'send these tasks to their agents',
          conflict: 'report the rest to f as conflicts',
        }),
      ]
    case 'global':
      return [
        definePseudocodeProcedure('handOver', 'master.submit(f, tasks)', {
          queue: 'add tasks to the global queue',
          ...(hasDecisionTime(config) && { decide: 'plan one job at a time' }),
        }),
        definePseudocodeProcedure('allocate', 'master.schedule()', {
          pick: 'tasks = next planned tasks that fit',
          send: 'tell frameworks to launch tasks',
        }),
        definePseudocodeProcedure('offer', 'f.launch(tasks)', {
          pick: 'tasks = the master’s assignment',
          reply: 'launch tasks',
          suppress: 'if queue is empty: tell master',
        }),
        accept,
      ]
  }
}

const accept = definePseudocodeProcedure('accept', 'master.accept(f, tasks)', {
  book: 'allocate the tasks’ resources to f',
  run: 'send each task to its agent',
  rest: 'decline(f, unused resources)',
})

/** Returns whether any scheduler takes time to decide. */
function hasDecisionTime(config: MesosConfig): boolean {
  return [config, ...config.frameworks].some(({ decision_s = 0, per_task_s = 0 }) => decision_s + per_task_s > 0)
}
