import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import type { LiveSession, LiveSnapshot } from '../../page-models/live/LiveSession.ts'
import type { LiveNodeCondition, LiveSettings, LiveTopicId } from '../../page-models/live/liveTopic.ts'
import type { LiveUrlState } from '../../page-models/live/liveUrlState.ts'
import { startLiveSession } from '../../page-models/live/startLiveSession.ts'

export type LiveRequest =
  | { readonly do: 'start'; readonly topic: LiveTopicId; readonly state: LiveUrlState }
  | { readonly do: 'advance'; readonly seconds: number }
  | { readonly do: 'changeSettings'; readonly settings: LiveSettings }
  | { readonly do: 'changeNode'; readonly to: LiveNodeCondition; readonly node?: string }

/** The worker answers each request once, in order. */
export type LiveResponse =
  { readonly to: LiveRequest['do']; readonly snapshot: LiveSnapshot } | { readonly error: string }

let started: Promise<LiveSession> | undefined

async function answer(request: LiveRequest): Promise<LiveResponse> {
  try {
    if (request.do === 'start') started = startLiveSession(request.topic, request.state)
    const session = (await started) as LiveSession
    if (request.do === 'advance') session.advance(request.seconds)
    if (request.do === 'changeSettings') session.changeSettings(request.settings)
    if (request.do === 'changeNode') session.changeNode(request.to, request.node)
    return { to: request.do, snapshot: session.snapshot() }
  } catch (error) {
    return { error: thrownErrorMessage(error) }
  }
}

addEventListener('message', ({ data }: MessageEvent<LiveRequest>) => {
  // WebKit runs this module a second time when a lazily loaded system imports from it. That copy must stay silent.
  if (started !== undefined || data.do === 'start') void answer(data).then((response) => postMessage(response))
})
