import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import type { MesosConfig } from './scenario/config.ts'
import { schedulerPseudocode } from './schedulers/listing.ts'

/** Returns the pseudocode for the lecture's figures (CS162 slides 57 to 61), using the terms of the Mesos paper. */
export function getMesosPseudocode(config: MesosConfig): readonly PseudocodeProcedure[] {
  return [
    ...schedulerPseudocode(config),
    definePseudocodeProcedure('decline', 'master.decline(f, resources)', {
      back: 'mark the resources as free',
      filter: 'don’t offer them to f for a while',
    }),
    definePseudocodeProcedure('run', 'agent.runTask(f, task)', {
      executor: 'if f has no executor: start one',
      start: 'run task in f’s executor',
    }),
    definePseudocodeProcedure('ends', 'agent.taskEnds(f, task)', { send: 'send statusUpdate to master' }),
    definePseudocodeProcedure('status', 'master.statusUpdate(f, task)', {
      ended: 'if task has ended',
      free: '  free the task’s resources',
      forward: 'forward the update to f',
    }),
    definePseudocodeProcedure('update', 'f.statusUpdate(task, state)', {
      state: 'task.state = state; acknowledge',
      requeue: 'if task was lost: requeue it',
    }),
    definePseudocodeProcedure('submit', 'f.submit(tasks)', {
      queue: 'add tasks to the queue',
      revive: 'send revive to master',
    }),
    definePseudocodeProcedure('wishes', 'master.suppress(f), master.revive(f)', {
      'suppress.note': 'suppress: stop offers to f',
      'revive.note': 'revive: resume, clear f’s filters',
    }),
    definePseudocodeProcedure('rescind', 'master.rescind(offer)', {
      back: 'mark the resources as free',
      'offer.rescinded': 'f: discard the offer',
    }),
    definePseudocodeProcedure('register', 'register()', {
      send: 'agent: send resources to master',
      agent: 'master: mark them as free',
      framework: 'framework: subscribe to offers',
    }),
    definePseudocodeProcedure('lead', 'master.takeOver()', { ask: 'ask all nodes to re-register' }),
    definePseudocodeProcedure('report', 'agent.report()', {
      send: 'send running tasks to master',
      note: 'master: mark the agent alive',
    }),
    definePseudocodeProcedure('watch', 'master.detectFailures()', {
      if: 'if an agent misses 5 reports',
      drop: '  mark it dead and its tasks lost',
      away: 'if f misses 3 heartbeats: no offers',
    }),
    definePseudocodeProcedure('shutdown', 'agent.shutdown()', { kill: 'kill the running tasks' }),
  ]
}
