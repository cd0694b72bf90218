archive: {to: "<home>/archive", segment-age: 1s}
backup: {to: "<home>/backup", every: 10s, keep: 2, take-over-after: 5s}
