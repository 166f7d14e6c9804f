import type { ListingProcedure } from '../../engine/run/protocol.ts'
import type { MesosConfig } from './scenario/config.ts'
import { schedulingListing } from './schedulers/listing.ts'

/** Returns the pseudocode for the lecture's figures (CS162 slides 57 to 61), using the terms of the Mesos paper. */
export function mesosListing(config: MesosConfig): readonly ListingProcedure[] {
  return [
    ...schedulingListing(config),
    {
      name: 'decline',
      signature: 'master.decline(f, resources)',
      lines: [
        { id: 'decline.back', indent: 1, text: 'mark the resources as free' },
        { id: 'decline.filter', indent: 1, text: 'don’t offer them to f for a while' },
      ],
    },
    {
      name: 'run',
      signature: 'agent.runTask(f, task)',
      lines: [
        { id: 'run.executor', indent: 1, text: 'if f has no executor: start one' },
        { id: 'run.start', indent: 1, text: 'run task in f’s executor' },
      ],
    },
    {
      name: 'ends',
      signature: 'agent.taskEnds(f, task)',
      lines: [{ id: 'ends.send', indent: 1, text: 'send statusUpdate to master' }],
    },
    {
      name: 'status',
      signature: 'master.statusUpdate(f, task)',
      lines: [
        { id: 'status.ended', indent: 1, text: 'if task has ended' },
        { id: 'status.free', indent: 2, text: 'free the task’s resources' },
        { id: 'status.forward', indent: 1, text: 'forward the update to f' },
      ],
    },
    {
      name: 'update',
      signature: 'f.statusUpdate(task, state)',
      lines: [
        { id: 'update.state', indent: 1, text: 'task.state = state; acknowledge' },
        { id: 'update.requeue', indent: 1, text: 'if task was lost: requeue it' },
      ],
    },
    {
      name: 'submit',
      signature: 'f.submit(tasks)',
      lines: [
        { id: 'submit.queue', indent: 1, text: 'add tasks to the queue' },
        { id: 'submit.revive', indent: 1, text: 'send revive to master' },
      ],
    },
    {
      name: 'wishes',
      signature: 'master.suppress(f), master.revive(f)',
      lines: [
        { id: 'suppress.note', indent: 1, text: 'suppress: stop offers to f' },
        { id: 'revive.note', indent: 1, text: 'revive: resume, clear f’s filters' },
      ],
    },
    {
      name: 'rescind',
      signature: 'master.rescind(offer)',
      lines: [
        { id: 'rescind.back', indent: 1, text: 'mark the resources as free' },
        { id: 'offer.rescinded', indent: 1, text: 'f: discard the offer' },
      ],
    },
    {
      name: 'register',
      signature: 'register()',
      lines: [
        { id: 'register.send', indent: 1, text: 'agent: send resources to master' },
        { id: 'register.agent', indent: 1, text: 'master: mark them as free' },
        { id: 'register.framework', indent: 1, text: 'framework: subscribe to offers' },
      ],
    },
    {
      name: 'lead',
      signature: 'master.takeOver()',
      lines: [{ id: 'lead.ask', indent: 1, text: 'ask all nodes to re-register' }],
    },
    {
      name: 'report',
      signature: 'agent.report()',
      lines: [
        { id: 'report.send', indent: 1, text: 'send running tasks to master' },
        { id: 'report.note', indent: 1, text: 'master: mark the agent alive' },
      ],
    },
    {
      name: 'watch',
      signature: 'master.detectFailures()',
      lines: [
        { id: 'watch.if', indent: 1, text: 'if an agent misses 5 reports' },
        { id: 'watch.drop', indent: 2, text: 'mark it dead and its tasks lost' },
        { id: 'watch.away', indent: 1, text: 'if f misses 3 heartbeats: no offers' },
      ],
    },
    {
      name: 'shutdown',
      signature: 'agent.shutdown()',
      lines: [{ id: 'shutdown.kill', indent: 1, text: 'kill the running tasks' }],
    },
  ]
}
