import { showLoadErrorNotice } from '../../../store/notices.ts'
import { combineCleanups, listenToWindow } from '../../../ui/dom/listenToWindow.ts'
import { BROWSER_WINDOW_ID } from './openSpeakerView.ts'
import type { PresentationPublisher } from './publishPresentation.ts'
import { openSpeakerViewChannel } from './speakerChannel.ts'

/**
 * Tells speaker views when this window opens and closes. Most windows never get a speaker view, so the code that
 * answers its requests is loaded at the first request. Returns a cleanup function.
 */
export function listenToSpeakerView(): () => void {
  let publisher: Promise<PresentationPublisher | undefined> | undefined
  const loadPublisher = () =>
    import('./publishPresentation.ts').then(
      ({ createPresentationPublisher }) => createPresentationPublisher(channel),
      () => {
        publisher = undefined
        showLoadErrorNotice('the speaker view')
        return undefined
      },
    )
  const arrive = () => channel.send({ kind: 'here', from: BROWSER_WINDOW_ID })
  const leave = () => channel.send({ kind: 'left', from: BROWSER_WINDOW_ID })
  const channel = openSpeakerViewChannel((message) => {
    if (!('to' in message)) return
    if (message.kind === 'who' && message.to === '') return arrive()
    if (message.to !== BROWSER_WINDOW_ID) return
    publisher ??= loadPublisher()
    void publisher.then((loaded) => loaded?.onRequest(message))
  })
  arrive()
  return combineCleanups(
    () => void publisher?.then((loaded) => loaded?.stop()),
    listenToWindow({ pagehide: leave, pageshow: arrive }),
    channel.close,
  )
}
