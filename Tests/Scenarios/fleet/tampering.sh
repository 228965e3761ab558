#!/bin/bash
# A forged order, a forged report, a rewound branch, a change at a site and a lost repository are each named, and harm no cluster.
# state: fleet
# deadline: 15

unharmed

# The git host's owner orders the deletion of a cluster, with a key of their own.
git=(in_office git -C "$WORK/forged" -c user.name=alice -c user.email=alice -c gpg.format=ssh -c "user.signingkey=$LAB_KEY")
in_office git clone -q "$URL" "$WORK/forged"
echo "alice $(<"$LAB_KEY.pub")" >>"$WORK/forged/allowed_signers"
fleet status lab2 -o json | jq -r '"deleteClusters: {edge: \(.clusters[0].uid)}"' >>"$WORK/forged/sites/lab2/member.yaml"
"${git[@]}" commit -S -qam Delete
"${git[@]}" push -q
eventually 60 "the rejection" reports lab2 '.causes == ["ForgedOrder"]'
says 'forged or unsigned' fleet sync
fleet sync --overwrite
unharmed

ref=refs/easel/reports/lab3
forged=$(at_host cat-file commit $ref | sed "s/$FIRST/v1.99.0/" | at_host hash-object -w -t commit --stdin)
at_host update-ref $ref "$forged"
says 'forged report for lab3' fleet sync
reports lab3 ".causes == [\"ForgedReport\"] and .versions == [\"$FIRST\"]"

at_host update-ref refs/heads/main main~2
eventually 60 "the rejection" says rewound at lab2 easel fleet status
says rewound fleet sync
unharmed

at lab2 easel set cluster "$CLUSTER" --patch-command true
eventually 60 "the divergence" reports lab2 '.order == "Diverged"'
says 'patchCommand.* at the site' fleet status lab2
fleet resolve lab2 --keep fleet --yes
unharmed
equal "the local setting" "$(at lab2 easel get cluster "$CLUSTER" -o json | jq .spec.maintenance)" null

at lab4 sh -c 'rm -r /home/git/shops/*'
eventually 60 "the loss being named" says 'missing or empty' at lab2 easel fleet status
says 'missing or empty' fleet sync
at lab2 easel backup cluster "$CLUSTER" --wait
at_host init -q --bare -b main
says published fleet sync
eventually 60 "the new report" at_host rev-parse refs/easel/reports/lab2
unharmed
