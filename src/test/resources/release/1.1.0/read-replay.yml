unfinished replay: {api: GET /api/v1/replays/<replay>, expect: {/delivered: 66}}
resume the replay's other sink: {api: POST /api/v1/sinks/default/replayed/behind/resume}
rest of the replay: {delivery: /behind <replayed>, expect: {highwater-replay-id: <replay>}}
each sink once: {api: GET /api/v1/replays/<replay>, expect: {/state: done, /due: 132, /delivered: 132}}
